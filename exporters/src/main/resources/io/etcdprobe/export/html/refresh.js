// Refreshes the page in place, so open details, the scroll position, a selection and typed text stay.
const seconds = Number(document.getElementById('page').dataset.refresh);

function patch(old, fresh) {
  if (old.nodeName !== fresh.nodeName || old.id !== fresh.id) {
    old.replaceWith(fresh);
  } else if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
  } else if (!old.isEqualNode(fresh)) {
    for (const name of old.getAttributeNames()) {
      if (!fresh.hasAttribute(name)) old.removeAttribute(name);
    }
    for (const {name, value} of fresh.attributes) {
      if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    }
    const olds = [...old.childNodes];
    const children = [...fresh.childNodes];
    children.forEach((child, i) => olds[i] ? patch(olds[i], child) : old.append(child));
    olds.slice(children.length).forEach(child => child.remove());
  }
}

async function refresh() {
  const offline = document.getElementById('offline');
  try {
    // fetch refuses a URL with a password in it, which location.href may have.
    const url = location.origin + location.pathname + location.search;
    const response = await fetch(url, {signal: AbortSignal.timeout(10000)});
    if (!response.ok) throw new Error(response.statusText);
    const fresh = new DOMParser().parseFromString(await response.text(), 'text/html');
    for (const details of document.querySelectorAll('details[open]')) {
      fresh.getElementById(details.id)?.setAttribute('open', '');
    }
    patch(document.getElementById('page'), fresh.getElementById('page'));
    patch(document.querySelector('link'), fresh.querySelector('link'));
    document.title = fresh.title;
    offline.hidden = true;
  } catch {
    document.title = 'UNKNOWN: etcd-probe is not responding';
    offline.hidden = false;
  }
  setTimeout(refresh, 1000 * seconds);
}
setTimeout(refresh, 1000 * seconds);

// A link to a finding also unfolds it.
addEventListener('click', event => {
  const target = document.getElementById(event.target.closest('a')?.hash?.slice(1));
  if (target instanceof HTMLDetailsElement) target.open = true;
});
