// The announcement of the percentages. It has no amounts, and only those top names that no appraisal round has.
import {type Reader, translator} from '#core'
import {publishedGrades} from '#modules/performance'
import {directoryOn} from '#modules/personnel'
import {holderOn} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {fullName} from '#thai'
import {hundredthsText} from '../increase.ts'
import {linesOfRound} from '../line/line.store.ts'
import {recordedOf} from '../line/line.ts'
import {termsOf} from '../pool/pool.ts'
import {poolsOf, roundById} from '../round/round.store.ts'
import {gradesOf, roundName} from '../round/round.ts'

/** Those of the top levels whom no appraisal round can publish, because their scores are only here (SR-10). */
async function topNames(db: Reader, roundId: string) {
  const ordered = (await linesOfRound(db, roundId)).filter((line) => line.state === 'ordered' || line.edition === 1)
  return publishedGrades.flatMap((grade) =>
    ordered
      .filter((line) => line.grade === grade && recordedOf(line).score === null)
      .map((line) => ({grade, name: fullName(line), post: recordedOf(line).positionTitle})),
  )
}

const t = translator('th')

export const publication: DocumentTemplate = {
  name: 'salary-percentages',
  view: 'salary/publication',
  async draw(deps, db, id, on) {
    const round = await roundById(db, id)
    if (!round) return null
    const province = (await directoryOn(db, on)).get(round.unitId)?.name ?? ''
    const tables = (await poolsOf(db, id)).map((pool) => ({pool: pool.name, rates: termsOf(pool).rates}))
    const cells = tables.flatMap(({rates}) => Object.keys(rates))
    const grades = gradesOf(round)
      .map(({grade}) => grade)
      .filter((grade) => cells.some((cell) => cell.endsWith(` ${grade}`)))
    const rows = tables.flatMap(({pool, rates}) =>
      [...new Set(Object.keys(rates).map((cell) => cell.split(' ')[0]))].sort().map((type) => ({
        pool,
        type,
        percents: grades
          .map((grade) => rates[`${type} ${grade}`])
          .map((it) => (it === undefined ? '-' : hundredthsText(it))),
      })),
    )
    const title = t('salaryRound.paper.publication', {round: roundName(round, t)})
    const governor = await holderOn(deps, db, 'governor', round.unitId, round.publishedOn ?? deps.clock.today())
    const signerName = governor?.name ?? null
    const model = {title, crumbs: [], back: '/', province, grades, rows, signerName, publishedOn: round.publishedOn}
    return {model: {...model, names: await topNames(db, id)}, named: [{kind: 'Unit', id: round.unitId, name: province}]}
  },
  unkept: unarchivedIn('salary-percentages', 'salaryRound', 'publishedOn'),
}
