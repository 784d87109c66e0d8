// A button that copies a field's value to the clipboard. If the browser refuses, the text is selected for the user to
// copy.
for (const button of document.querySelectorAll('[data-copy]')) {
  button.addEventListener('click', async () => {
    const field = document.getElementById(button.dataset.copy)
    field.select()
    await navigator.clipboard?.writeText(field.value).then(
      () => {
        button.querySelector('span').textContent = button.dataset.copied
      },
      () => field.focus(),
    )
  })
}
