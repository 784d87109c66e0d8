// `npm run pictures [-- guide or picture …]` takes the screenshots for the README and the help pages from the example
// province. English screenshots use the English example, and Thai screenshots use the Thai example.
import {once} from 'node:events'
import {mkdirSync, readdirSync, rmSync, writeFileSync} from 'node:fs'
import type {AddressInfo} from 'node:net'
import {basename, dirname} from 'node:path'
import {createApp} from '#app/app.ts'
import {langs} from '#core'
import {helpImageSize} from '#services/help/markdown.ts'
import type {Lang} from '#thai'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {launchChromium} from '../../support/system/chromium.ts'
import type {ScreenshotSpec, ScreenshotSpecsByName} from './picture.ts'

const wanted = process.argv.slice(2)
// Create a real data folder and key file for the screenshots. The system status page checks both, and displays the key
// file's path.
const dataDir = 'data-example'
const secretFile = `${dataDir}/secret`
mkdirSync(dataDir)
process.on('exit', () => rmSync(dataDir, {recursive: true}))
writeFileSync(secretFile, '', {mode: 0o600})
// Font hinting is off because hinted letters run together when the screenshot is scaled.
const browser = await launchChromium('--font-render-hinting=none')

async function openExample(demoLang: Lang) {
  const deps = await createSeededTestDeps({teardown() {}}, exampleProvince, {demo: true, demoLang})
  Object.assign(deps.config, {dataDir, secretFile, backupDir: dataDir})
  const server = createApp(deps).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const baseURL = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const page = await browser.newPage({baseURL, timezoneId: 'Asia/Bangkok', reducedMotion: 'reduce'})
  page.setDefaultTimeout(15_000)
  // Screenshots use a DevTools session, because Playwright cannot write WebP.
  return {deps, baseURL, page, devtools: await page.context().newCDPSession(page)}
}

const examples = {th: await openExample('th'), en: await openExample('en')}

/**
 * The frame for README screenshots, which show the whole window. Help screenshots omit the menu, so that the content
 * stays readable.
 */
const whole = {window: {width: 1280, height: 760}, x: 0, scale: 1, quality: 80, folder: 'images'}
const scale = helpImageSize.width / 1040
const content = {
  window: {width: 1280, height: Math.round(helpImageSize.height / scale)},
  x: 240,
  scale,
  quality: 55,
  folder: 'help/images',
}

async function take(name: string, {as, path, prepare, mark}: ScreenshotSpec, lang: Lang, frame: typeof whole) {
  const {window, x, scale, quality, folder} = frame
  const {deps, baseURL, page, devtools} = examples[lang]
  await page.setViewportSize(window)
  await page.request.post('/demo/sign-in', {form: {account: as}, headers: {origin: baseURL}, maxRedirects: 0})
  const url = new URL(typeof path === 'string' ? path : await path(deps), baseURL)
  url.searchParams.set('lang', lang)
  const answer = await page.goto(url.href)
  if (!answer?.ok()) throw new Error(`${url.pathname} answers ${answer?.status()}`)
  await prepare?.(page, deps)
  await page.evaluate('document.querySelector(".demo-mark")?.remove(), document.fonts.ready')
  if (mark)
    await page
      .locator('.stage')
      .locator(mark)
      .filter({visible: true})
      .first()
      .evaluate((element) => {
        Object.assign(element.style, {outline: '3px solid #e8590c', outlineOffset: '3px', scrollMargin: '48px'})
        element.scrollIntoView({block: 'nearest'})
      })
  const clip = {x, y: Number(await page.evaluate('scrollY')), width: window.width - x, height: window.height, scale}
  const {data} = await devtools.send('Page.captureScreenshot', {format: 'webp', quality, clip})
  const file = `docs/${lang === 'th' ? 'th/' : ''}${folder}/${name}.webp`
  mkdirSync(dirname(file), {recursive: true})
  writeFileSync(file, data, 'base64')
}

for (const file of readdirSync(new URL('of/', import.meta.url))) {
  const guide = basename(file, '.ts')
  const {pictures}: {pictures: ScreenshotSpecsByName} = await import(`./of/${file}`)
  for (const [key, picture] of Object.entries(pictures)) {
    const name = guide === 'readme' ? key : `${guide}-${key}`
    if (wanted.length > 0 && !wanted.includes(guide) && !wanted.includes(name)) continue
    try {
      for (const lang of langs) await take(name, picture, lang, guide === 'readme' ? whole : content)
    } catch (error) {
      process.stderr.write(`${name}: ${error}\n`)
      process.exitCode = 1
    }
  }
}
await browser.close()
for (const {deps} of Object.values(examples)) await deps.db.destroy()
process.exit()
