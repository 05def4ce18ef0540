"""client.py BYTES [COUNT]: puts five values a second. After COUNT of them, it prints their median in milliseconds."""
import base64
import itertools
import json
import statistics
import sys
import time
import urllib.request

body = json.dumps({"key": "a2V5", "value": base64.b64encode(bytes(int(sys.argv[1]))).decode()}).encode()
millis = []
for _ in range(int(sys.argv[2])) if sys.argv[2:] else itertools.count():
    start = time.monotonic()
    try:
        urllib.request.urlopen("http://127.0.0.1:2379/v3/kv/put", body, 2).close()
        millis.append(1000 * (time.monotonic() - start))
    except OSError:
        millis.append(2000)
    time.sleep(0.2)
print(round(statistics.median(millis)))
