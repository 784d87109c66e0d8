// Filling in a form and pressing what a page offers, as a person does with a mouse and a keyboard.
import type {Locator, Page} from 'playwright-core'

const main = (page: Page): Locator => page.locator('main')

/** Follows a way of the page by where it leads; it must be there to be seen. */
export async function follow(page: Page, ending: string): Promise<void> {
  const opened = page.locator('details:not([open])', {has: page.locator(`a[href$="${ending}"]`)}).first()
  const way = main(page).locator(`a[href$="${ending}"]`).first()
  const panel = page.locator('.tab-panel', {has: page.locator(`a[href$="${ending}"]`)}).first()
  if (!(await way.isVisible()) && (await panel.count()) > 0)
    await page.locator(`.record-tabs [href="#${await panel.getAttribute('id')}"]`).click()
  if (!(await way.isVisible()) && (await opened.count()) > 0) await opened.locator('summary').first().click()
  await way.click()
  await page.waitForURL((url) => `${url.pathname}${url.search}`.endsWith(ending) || /^#(?!tab-)/.test(url.hash))
}

/** Types, chooses or ticks under each name, and sends the form by its own button, or the one of these words; it must be taken. */
export async function fillIn(page: Page, typed: Record<string, string>, file?: string, button = ''): Promise<void> {
  const form = main(page).locator('form.form')
  for (const [name, value] of Object.entries(typed)) await put(page, form.locator(`[name="${name}"]`), value)
  const labels = Buffer.from(`%PDF-1.4\n% ${file}\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF`)
  if (file)
    await form.locator('input[type=file]').setInputFiles({name: file, mimeType: 'application/pdf', buffer: labels})
  const from = page.url()
  await form.locator('button[type=submit]', {hasText: button}).first().click()
  await page.waitForURL((url) => url.href !== from)
}

async function byValueOrLabel(page: Page, choices: Locator, text: string): Promise<Locator> {
  const byValue = choices.and(page.locator(`[value="${text}"]`))
  return (await byValue.count()) > 0 ? byValue : choices.and(page.getByLabel(text))
}

export async function put(page: Page, fields: Locator, value: string): Promise<void> {
  const field = fields.first()
  const kind = await field.evaluate((input) => `${input.tagName} ${input.getAttribute('type') ?? ''}`.trim())
  if (/radio|checkbox/.test(kind)) await (await byValueOrLabel(page, fields, value)).check()
  else if (!kind.startsWith('SELECT')) await field.fill(value)
  else if (await field.isVisible()) {
    const option = field.locator('option', {hasText: value})
    const known = (await option.count()) > 0 ? await option.first().getAttribute('value') : value
    await field.selectOption(known ?? value)
  } else {
    const option = field.locator(`option[value="${value}"]`)
    const text = (await option.count()) > 0 ? ((await option.textContent()) ?? value) : value
    await field.locator('xpath=ancestor::*[contains(@class, "field")][1]//input[@role="combobox"]').fill(text)
    await page.getByRole('option', {name: text, exact: true}).first().click()
  }
}

/** Presses what asks back, and says yes. */
export async function press(page: Page, ending: string): Promise<void> {
  const params = main(page)
    .locator('details.confirm', {has: page.locator(`form[action*="${ending}"]`)})
    .first()
  await params.locator('summary').click()
  await Promise.all([page.waitForNavigation(), params.locator('button[type=submit]').click()])
}
