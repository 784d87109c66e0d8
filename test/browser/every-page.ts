import test from 'ava'
import {htmlProblems, newIn} from '../support/html.ts'
import {axe} from './checks.ts'
import {desk, layOut, phone} from './soundness.ts'
import {houseFor} from './support.ts'
import {walk} from './walk.ts'

/**
 * An element's name with its values for scripts, if it has any: scripts act on it only where the page itself was opened.
 * `data-label`, which most tables have, is for the stylesheet.
 */
function scriptedElementOf(kind: string): string[] {
  const [tag, ...marks] = kind.split(' < ')[0]?.split(' ') ?? []
  const values = marks.filter((mark) => mark.startsWith('data-') && mark !== 'data-label')
  return values.length > 0 ? [[tag, ...values].join(' ')] : []
}

/**
 * One test for each who goes everywhere his pages lead to. The first who comes to a page looks at it, and another if it
 * has something for him that stood on no page before. Over both languages every page is seen by night on a phone and by
 * day on a desk; that nothing is too wide for a phone, in both.
 */
export function everyPage(lang: 'th' | 'en'): void {
  const house = houseFor()
  const opened = new Set<string>()
  const seen = new Set<string>()
  const scripted = new Set<string>()
  // what the governor sees more than others stands in both languages in the papers themselves: one walk is enough
  const accounts = [
    'admin',
    'hr-head',
    'chief-auditor',
    ...(lang === 'th' ? ['governor', 'centre-head', 'district-contact'] : []),
    'official',
  ]
  for (const account of accounts)
    test.serial(`every page that ${account} can come to is sound`, async (t) => {
      const {as, deps} = house()
      const narrow = await as(account, phone)
      const looked = lang === 'th' ? narrow : await as(account, desk)
      const problems: string[] = []
      const patterns: string[] = []
      for await (const {address: path, pattern, status, html} of walk(narrow.request, deps, lang)) {
        patterns.push(pattern)
        const isFirst = patterns.length === 1
        const {kinds, marked} = newIn(html, seen)
        const hasNew = kinds.length > 0
        if (!isFirst && !hasNew && opened.has(pattern)) continue
        opened.add(pattern)
        // opening a page and loading axe into it costs four times as much, so it is done once for each scripted element
        const known = scripted.size
        for (const element of kinds.flatMap(scriptedElementOf)) scripted.add(element)
        const isWhole = isFirst || scripted.size > known
        const brought = isWhole ? undefined : marked
        const forAxe = hasNew ? (isFirst ? 'all' : 'content') : 'nothing'

        const found = status === 200 ? [] : [`answers ${status}`]
        if (isWhole) await narrow.goto(path)
        found.push(
          ...(await layOut(narrow, {html: brought, on: 'phone', leave: looked === narrow ? forAxe : 'nothing'})),
        )
        // the markup is the same in both languages
        if (lang === 'th') found.push(...(await htmlProblems(html)))
        if (looked !== narrow && (isFirst || hasNew)) {
          if (isWhole) await looked.goto(path)
          await layOut(looked, {html: brought, on: 'desk', leave: forAxe})
        }
        if (hasNew) found.push(...(await axe(looked, isWhole ? undefined : '[data-new]')))
        problems.push(...found.map((problem) => `${path} (${pattern}): ${problem}`))
      }
      t.log(`${patterns.length} pages: ${patterns.join(', ')}`)
      t.true(patterns.length > 15, 'the walk went past the sign-in page and followed links')
      t.deepEqual(problems, [])
    })
}
