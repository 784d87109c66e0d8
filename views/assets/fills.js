// Fills in other form fields when the user picks an option. The `data-fills` attribute holds the values for each
// option. Values that the user has typed are not overwritten.
const chosenBefore = new WeakMap()
const chosenByHand = new WeakSet()

document.addEventListener('change', ({target}) => {
  chosenByHand.add(target)
  if (!target.matches('select[data-fills]')) return
  const before = chosenBefore.get(target) ?? target.querySelector('[selected]')?.value ?? ''
  chosenBefore.set(target, target.value)
  if (before === target.value) return
  const fills = JSON.parse(target.dataset.fills)
  for (const [name, value] of Object.entries(fills[target.value] ?? {})) {
    const field = target.form.elements[name]
    if (field.matches('select') && field.value && chosenByHand.has(field)) continue
    const was = fills[before]?.[name]
    if (field.matches('select') || field.value.trim() === '') field.value = value
    else if (was) field.value = field.value.replace(was, () => value)
    field.dispatchEvent(new Event('change', {bubbles: true}))
    chosenByHand.delete(field)
  }
})
