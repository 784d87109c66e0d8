// Checks that issued documents contain the recorded values and never change.
import {hash} from 'node:crypto'
import {extractComparableText} from '../office.ts'
import {createRecheckSchedule, defineSimulationCheck} from './check.ts'

/** Returns an excerpt of each text, starting shortly before their first difference. */
function difference(one: string, other: string): [string, string] {
  let at = 0
  while (at < one.length && one[at] === other[at]) at++
  const from = Math.max(0, at - 40)
  return [one.slice(from, at + 80), other.slice(from, at + 80)]
}

export const issuedDocumentsCheck = defineSimulationCheck({
  name: '1 papers',
  compares: ['statements', 'papers read again', 'archived papers'],
  begin(office, compare) {
    const archive = new Map<string, string>()
    const isDue = createRecheckSchedule()
    let checked = 0
    return async () => {
      const {papers} = office.model
      for (const {href, text, says} of papers.slice(checked))
        for (const words of says)
          compare('statements', `${href} says ${words}`, text.includes(extractComparableText(words)), true)
      checked = papers.length
      for (const {href, reader, text} of papers.filter(isDue))
        compare('papers read again', href, ...difference(await office.text(reader, href), text))
      const rows = await office.db.selectFrom('issuedPaper').select(['id', 'kind', 'sheet', 'model']).execute()
      const now = new Map(rows.map(({id, kind, sheet, model}) => [`${kind} ${id}`, hash('sha1', sheet + model)]))
      for (const [paper, digest] of archive) compare('archived papers', paper, now.get(paper), digest)
      for (const [paper, digest] of now) archive.set(paper, digest)
    }
  },
})
