// Toggles between the light and dark themes, and stores the choice on this device.
document.addEventListener('click', ({target}) => {
  if (!target.closest('[data-theme-toggle]')) return
  const {dataset} = document.documentElement
  dataset.bsTheme = dataset.bsTheme === 'dark' ? 'light' : 'dark'
  localStorage.setItem('theme', dataset.bsTheme)
})
