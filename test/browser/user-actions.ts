// User actions and locators that many browser tests share.
import type {Locator, Page} from 'playwright-core'

export const xlsxMimeType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'

export async function signIn(page: Page, accountName: string, password: string): Promise<void> {
  await page.getByLabel('ชื่อผู้ใช้').fill(accountName)
  await page.getByLabel('รหัสผ่าน', {exact: true}).fill(password)
  await page.getByRole('button', {name: 'เข้าสู่ระบบ'}).click()
}

export async function signOut(page: Page): Promise<void> {
  await openDrawer(page)
  await page.locator('.account-menu > summary').click()
  await page.getByRole('button', {name: 'ออกจากระบบ'}).click()
  await page.getByText('ท่านออกจากระบบแล้ว').waitFor()
}

/** Types `text` into the search box of the personnel list, and waits for the results. */
export async function typeOfficialSearch(page: Page, text: string): Promise<void> {
  await page.goto('/personnel/officials')
  await page.getByRole('searchbox', {name: 'ค้นหาบุคลากร'}).fill(text)
  await page.locator('.lead').getByText(`“${text}”`).waitFor()
}

/** Opens the personnel file of the first official who matches the search `text`. */
export async function openPersonnelFile(page: Page, text: string): Promise<void> {
  await typeOfficialSearch(page, text)
  await page.locator('tbody tr').first().click()
  await mainHeading(page, text).waitFor()
}

/** Locates the page's `h1` heading if it contains `text`. */
export const mainHeading = (page: Page, text: string) => page.getByRole('heading', {level: 1}).getByText(text)

/** Opens the navigation menu if it is collapsed into a drawer, as it is on a phone. */
async function openDrawer(page: Page): Promise<void> {
  // A navigation started by a script, as after signing in with a passkey, may still be in progress.
  await page.locator('#rail').waitFor({state: 'attached'})
  await page.waitForLoadState()
  if (!(await page.locator('#rail').isVisible())) await page.locator('.topbar-menu').click()
}

/** The paths of the menu's entries, from top to bottom. */
export const listMenuPaths = (page: Page): Promise<(string | null)[]> =>
  page.locator('.rail-link').evaluateAll((links) => links.map((link) => link.getAttribute('href')))

/** Clicks the menu entry that links to `path`, after expanding the entry's group if necessary. */
export async function clickMenuEntry(page: Page, path: string): Promise<void> {
  await openDrawer(page)
  const link = `.rail-link[href="${path}"]`
  if (!(await page.locator(link).isVisible())) await page.locator(`#rail details:has(${link}) > summary`).click()
  await page.locator(link).click()
}

/** Locates the text input with this label. */
/** Opens Today with its later work and its groups unfolded. */
export async function openUnfoldedToday(page: Page): Promise<void> {
  await page.goto('/')
  for (const fold of await page.locator('main details:not([open]) > summary').elementHandles()) await fold.click()
}

export const textboxByLabel = (page: Page, label: string) => page.getByRole('textbox', {name: label})

/** Chooses a tab of a record by the name of its panel, such as `history`. */
export const openTab = (page: Page, name: string) => page.locator(`.record-tabs [href="#tab-${name}"]`).click()

/** Opens the menu beside the page's main action. */
export const openActionsMenu = (page: Page) => page.locator('.page-actions .menu > summary').last().click()

/** Scrolls to an image, waits until it has loaded, and returns its natural size. */
export async function pictureSize(picture: Locator): Promise<{width: number; height: number}> {
  await picture.scrollIntoViewIfNeeded()
  return picture.evaluate(async (image) => {
    await image.decode()
    return {width: image.naturalWidth, height: image.naturalHeight}
  })
}

/** Pastes text into the focused field, as far as the page's scripts handle it. */
export const pasteText = (page: Page, text: string) =>
  page.evaluate(`{
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', ${JSON.stringify(text)})
    document.activeElement.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true}))
  }`)
