import {globSync} from 'node:fs'
import test from 'ava'
import {modules} from '#app/modules.ts'
import {readText} from '#lib'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'

/** How the documents state the number of all rules, and of the rules of each certainty. */
const wordings = {
  all: /(?:Of |จากเกณฑ์ )(\d{3}) (?:rules|ข้อ)|\b(\d{3}) (?:shipped |built-in |legal )?rules\b/g,
  confirmed: /rules, (\d+) were\b|อ่านจากตัวบท (\d+) ข้อ/g,
  'confirmed-sister': /(\d+) in an instrument that adopts it|รับข้อความนั้นมาใช้ (\d+) ข้อ/g,
  recalled: /(\d+) (?:rules )?(?:are |were )?recalled|จากความจำ (\d+) ข้อ/g,
  doubtful: /(\d+) (?:rules )?(?:are )?doubtful|ยังไม่แน่ชัด (\d+) ข้อ/g,
  practice: /(\d+) (?:rules )?(?:are )?office practice|เป็นแนวปฏิบัติ (\d+) ข้อ/g,
}

test('both READMEs count the rules of each certainty correctly, and no other document gives a different count', (t) => {
  const rules = [...loadBuiltInRuleCatalogue({modules}).rules.values()]
  const readmes = ['README.md', 'README.th.md']
  // A changelog gives the counts of its own time.
  const guides = globSync('docs/**/*.md').filter((path) => !path.endsWith('changelog.md'))
  const wrong = [...readmes, ...guides].flatMap((path) =>
    Object.entries(wordings).flatMap(([name, wording]) => {
      const count = rules.filter(({citation}) => name === 'all' || citation.certainty === name).length
      const stated = [...readText(path).matchAll(wording)].map(([, first, second]) => Number(first ?? second))
      const isRight = stated.every((each) => each === count) && (stated.length > 0 || !readmes.includes(path))
      return isRight ? [] : `${path}: ${name} is ${count}, not ${stated.join(' or ') || 'unstated'}`
    }),
  )
  t.deepEqual(wrong, [])
})
