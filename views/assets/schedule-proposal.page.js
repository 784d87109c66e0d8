// In a proposed audit schedule, dims an audit's bars in the chart when the user unticks that audit.
const ticks = [...document.querySelectorAll('.proposal [name="items"]')]
const all = document.querySelector('[data-tick-all]')

function showTicks(event) {
  for (const tick of ticks) {
    if (event?.target === all) tick.checked = all.checked
    for (const bar of document.querySelectorAll(`[data-what="${tick.value}"] .gantt-proposed`))
      bar.classList.toggle('gantt-unticked', !tick.checked)
  }
  all.checked = ticks.every(({checked}) => checked)
}

all?.form.addEventListener('change', showTicks)
if (all) showTicks()
