@param String advice
!{String[] parts = advice.split("`", -1);}
@for(int i = 0; i < parts.length; i++)@if(i % 2 == 1)<code>${parts[i]}</code>@else<bdi>${parts[i]}</bdi>@endif@endfor
