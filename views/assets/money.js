// Adds thousands separators when a money field loses focus. Input that cannot be parsed is left unchanged.
document.addEventListener('focusout', ({target}) => {
  if (!target.matches?.('[data-money]')) return
  const [whole, ...fraction] = target.value.trim().replaceAll(',', '').split('.')
  if (!/^\d+$/.test(whole) || fraction.length > 1) return
  target.value = [whole.replace(/\B(?=(\d{3})+$)/g, ','), ...fraction].join('.')
})
