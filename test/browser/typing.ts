// Fills in forms and clicks links and buttons, as a user does with a mouse and keyboard.
import type {Locator, Page} from 'playwright-core'

const main = (page: Page): Locator => page.locator('main')

/** Clicks the link whose URL ends with `ending`, after opening the tab or collapsed section that contains the link. */
export async function followLinkTo(page: Page, ending: string): Promise<void> {
  const opened = page.locator('details:not([open])', {has: page.locator(`a[href$="${ending}"]`)}).first()
  const way = main(page).locator(`a[href$="${ending}"]`).first()
  const panel = page.locator('.tab-panel', {has: page.locator(`a[href$="${ending}"]`)}).first()
  if (!(await way.isVisible()) && (await panel.count()) > 0)
    await page.locator(`.record-tabs [href="#${await panel.getAttribute('id')}"]`).click()
  if (!(await way.isVisible()) && (await opened.count()) > 0) await opened.locator('summary').first().click()
  await way.click()
  await page.waitForURL((url) => `${url.pathname}${url.search}`.endsWith(ending) || /^#(?!tab-)/.test(url.hash))
}

/**
 * Fills in the page's form by field name, submits it, and waits for the URL to change. `file` names a dummy PDF to
 * attach, and `button` selects a submit button by its text.
 */
export async function fillAndSubmit(
  page: Page,
  typed: Record<string, string>,
  file?: string,
  button = '',
): Promise<void> {
  const form = main(page).locator('form.form')
  for (const [name, value] of Object.entries(typed)) await setFieldValue(page, form.locator(`[name="${name}"]`), value)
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

/** Checks a choice. If there is none with that text and the field takes another, as a signer's does, types it. */
async function chooseOrType(page: Page, fields: Locator, text: string): Promise<void> {
  const choice = await byValueOrLabel(page, fields, text)
  const other = fields.and(page.locator('[data-other]'))
  if ((await choice.count()) > 0 || (await other.count()) === 0) return choice.check()
  await other.check()
  await fields.and(page.locator('[type=text]')).fill(text)
}

export async function setFieldValue(page: Page, fields: Locator, value: string): Promise<void> {
  const field = fields.first()
  const kind = await field.evaluate((input) => `${input.tagName} ${input.getAttribute('type') ?? ''}`.trim())
  if (/radio|checkbox/.test(kind)) await chooseOrType(page, fields, value)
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

/** Clicks and confirms the action whose form URL contains `ending`. */
export async function confirmAction(page: Page, ending: string): Promise<void> {
  const params = main(page)
    .locator('details.confirm', {has: page.locator(`form[action*="${ending}"]`)})
    .first()
  await params.locator('summary').click()
  await Promise.all([page.waitForNavigation(), params.locator('button[type=submit]').click()])
}
