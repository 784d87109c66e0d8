// Marks the entries of a list's sort menu that a column heading repeats. They are shown only where the headings are not.
function markRepeatedSortLinks() {
  const headings = new Set([...document.querySelectorAll('.sort-link')].map(({href}) => href))
  for (const link of document.querySelectorAll('.arrange-group a'))
    link.parentElement.classList.toggle('has-heading', headings.has(link.href))
}

markRepeatedSortLinks()
document.addEventListener('htmx:after:swap', markRepeatedSortLinks)
