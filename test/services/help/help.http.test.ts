import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {langs, type Role} from '#core'
import {headingToAnchor, loadManualPage, manualFiles, manualFileUrl} from '#services/help/manual.ts'
import {renderManualHtml} from '#services/help/markdown.ts'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {listHtmlValidationErrors, unescapeTemplateHtml} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'

const once = onceOf(test)

async function reader(t: ExecutionContext, ...roles: Role[]) {
  const deps = await testDeps(t)
  return (await serve(t, deps)).as((await createTestPerson(deps, {roles})).cookie)
}

const hrefs = (links: {href: string}[]) => links.map(({href}) => href)

once('the help index lists the guides for the reader’s roles separately from the other guides', async (t) => {
  const {own, others} = (await (await reader(t, 'auditor')).getJson('/help')).json()
  t.true(hrefs(own).includes('/help/auditor') && hrefs(own).includes('/help/basics'))
  t.true(hrefs(others).includes('/help/hr'))
})

once('a page’s help link opens the tasks that best match the page, and contains no record id', async (t) => {
  const deps = await testDeps(t)
  const {cookie, accountId} = await createTestPerson(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(cookie)
  t.true(
    unescapeTemplateHtml((await client.get(`/accounts/${accountId}`)).text).includes('href="/help?page=/accounts/:id"'),
  )
  t.like((await client.getJson('/help?page=/audit/schedule/nowhere/:id')).json(), {
    sections: [{title: 'จัดเวลาตรวจอย่างไร'}],
    guides: [{href: '/help/auditor'}],
  })
  t.truthy((await client.getJson('/help?page=/audition')).json().own)
})

once('help for a page that several roles use shows the tasks of the reader’s own role', async (t) => {
  const guidesAt = async (role: Role) =>
    hrefs((await (await reader(t, role)).getJson('/help?page=/personnel/leave')).json().guides)
  t.true((await guidesAt('hr-head')).includes('/help/hr'))
  t.false((await guidesAt('auditor')).includes('/help/hr'))
})

once(
  'on a meeting’s help page, a committee member sees the instructions for members before those for the secretary',
  async (t) => {
    const {sections} = (await (await reader(t)).getJson('/help?page=/meetings/:id&lang=en')).json()
    t.regex(sections[0].title, /reply to an invitation/)
  },
)

once('search finds a help topic by Thai or English keywords', async (t) => {
  const auditor = await reader(t, 'auditor')
  for (const words of ['จัดเวลาตรวจ', 'นัดตรวจ', 'จัดตารางตรวจ', 'schedule an audit']) {
    const path = `/search?q=${encodeURIComponent(words)}`
    t.like((await auditor.getJson(path)).json(), {help: [{href: '/help/auditor#จัดเวลาตรวจอย่างไร'}], empty: null})
    t.regex((await auditor.get(path, {'hx-request': 'true'})).text, /จัดเวลาตรวจอย่างไร/)
  }
})

once('the manual has no broken links or pictures, and no unrendered Markdown', async (t) => {
  const client = await reader(t)
  const wrong: string[] = []
  for (const lang of langs) {
    const files = [...manualFiles()].filter(
      (file) => file.endsWith('.md') && (lang === 'th' || !file.startsWith('th/')),
    )
    const texts = new Map<string, string>()
    for (const path of new Set(files.map((file) => manualFileUrl(file) ?? '')))
      texts.set(path, (await client.get(`${path}?lang=${lang}`)).text.split('<div class="help"')[1] ?? '')
    for (const [path, text] of texts) {
      if (!text || /\*\*|&lt;!--|src=""/.test(text.replace(/<code.*?<\/code>/gs, ''))) wrong.push(`${lang} ${path}`)
      // Skip pages shown in the other language, because an English page's anchors differ from those of a Thai
      // translation.
      if (!text.startsWith(` lang="${lang}"`)) continue
      for (const [link, to = '', anchor = ''] of text.matchAll(/href="(\/help[^"#]*)#([^"]*)"/g))
        if (!texts.get(to)?.includes(` id="${decodeURI(anchor)}"`)) wrong.push(`${lang} ${path}: ${decodeURI(link)}`)
    }
    const [, picture = ''] = /<img src="([^"]*)"/.exec(texts.get('/help/auditor') ?? '') ?? []
    t.true(picture.startsWith(`/help/images/${lang}/`))
    t.is((await client.get(picture)).headers.get('content-type'), 'image/webp')
  }
  t.deepEqual(wrong, [])
})

once('help pages are valid HTML, open in either language, and do not link to themselves', async (t) => {
  const client = await reader(t)
  for (const name of ['administrator', 'reference/backup', 'reference/search', 'reference/changelog?lang=en']) {
    const {status, text} = await client.get(`/help/${name}`)
    t.deepEqual([status, ...(await listHtmlValidationErrors(text))], [200], name)
    t.false(text.includes(`href="/help/${name}"`))
  }
})

once('the help routes serve no file from outside the manual’s folder', async (t) => {
  const client = await reader(t)
  t.is((await client.get('/help/reference/operating')).status, 200)
  for (const path of ['none', 'reference/..%2FREADME', 'images/en/..%2F..%2F..%2Fpackage.json', 'images/th/none.webp'])
    t.is((await client.get(`/help/${path}`)).status, 404, path)
})

test('raw HTML in the manual is escaped, and a link to a source file is rendered as plain text', (t) => {
  const html = renderManualHtml(loadManualPage('help/hr', 'th')!, '<b>a</b> [b](../../../LICENSE) [c](../install.md#d)')
  t.is(html, '<p>&lt;b&gt;a&lt;/b&gt; b <a href="/help/reference/install#d">c</a></p>\n')
})

test('a heading anchor keeps Thai vowel and tone marks, and contains no URL delimiters', async (t) => {
  t.is(headingToAnchor('Call ก.ธ.จ. ที่นี่?'), 'call-กธจ-ที่นี่')
  await fc.assert(fc.property(fc.string({unit: 'grapheme'}), (text) => !/[\s"#%&<>?/]/.test(headingToAnchor(text))))
})
