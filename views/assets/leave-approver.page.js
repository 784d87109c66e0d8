// Who may approve a leave depends on other fields of its form. When they change, the server's new offer replaces the
// approver's field. A name that the user typed stays, and so does a choice that is still offered.
const deciding = ['kind', 'from', 'to', 'startsAtNoon', 'endsAtNoon', 'decidedOn', 'signedAs']
const fieldIn = (page) => page.querySelector('[name="decidedByName"]')?.closest('.field')
const offerOf = (field) => [...field.querySelectorAll('[type="radio"]')].map(({value}) => value).join('\n')
const form = fieldIn(document)?.closest('form')
let proposed = fieldIn(document)?.querySelector(':checked')?.value
let timer

const buildQuery = () =>
  String(new URLSearchParams([...new FormData(form)].filter(([name]) => deciding.includes(name))))

async function renewOffer() {
  const query = buildQuery()
  const answer = await fetch(`${form.getAttribute('action')}?${query}`)
  const theirs = fieldIn(new DOMParser().parseFromString(await answer.text(), 'text/html'))
  const own = fieldIn(document)
  if (!theirs || query !== buildQuery()) return
  const proposal = theirs.querySelector(':checked')?.value
  if (offerOf(theirs) === offerOf(own) && proposal === proposed) return
  const chosen = own.querySelector(':checked')?.value
  const text = own.querySelector('[type="text"]')
  const newText = theirs.querySelector('[type="text"]')
  const name = chosen || text.value
  const radios = [...theirs.querySelectorAll('[type="radio"]')]
  const offered = name && name !== proposed && radios.find(({value}) => value === name)
  const isTyped = !chosen && (text.value !== '' || (text === document.activeElement && chosen === ''))
  const hadFocus = own.contains(document.activeElement)
  if (isTyped && !offered) newText.value = text.value
  const selected = offered || (isTyped && radios.at(-1))
  if (selected) selected.checked = true
  proposed = proposal
  own.replaceWith(theirs)
  if (hadFocus) (isTyped && !offered ? newText : (theirs.querySelector(':checked') ?? newText)).focus()
}

for (const type of ['input', 'change'])
  form?.addEventListener(type, ({target}) => {
    if (!deciding.includes(target.name)) return
    clearTimeout(timer)
    timer = setTimeout(() => renewOffer().catch(() => {}), 250)
  })
