// An agenda item's page brings the item into sight among the others.
const strip = document.querySelector('.item-strip')
strip.scrollLeft = strip.querySelector('[aria-current]').offsetLeft - strip.offsetLeft - strip.clientWidth / 3
