import {type Caller, can, type Deps, type Tx} from '#core'
import {invalidField} from '#lib'
import type {Table} from '#lib/tables'
import {namedOfficials, officialFinder} from '#modules/personnel'
import {isSamePerson} from '#services/from-paper'
import {type About, type Intake, wholeTable} from '#services/imports'
import {parseFields} from '#web'
import {hundredthsText} from '../increase.ts'
import {judgingOf} from '../round/changes.ts'
import {assertOpen, openRound} from '../round/round.actions.ts'
import {rounds} from '../round/round.store.ts'
import {roundPath} from '../round/round.ts'
import {answerChanges} from './line.actions.ts'
import {answerFields} from './line.fields.ts'
import {allEditions, changeLines, lines} from './line.store.ts'
import {answersOf, judged, meanScore, recordedOf} from './line.ts'
import {scoresForm} from './scores.ts'

const scoreFields = {firstScore: answerFields.firstScore, score: answerFields.score}

export async function scoresIntake(deps: Deps, {ability}: Caller, {id = ''}: About): Promise<Intake> {
  const round = await rounds.require(deps.db, ability, id, 'edit')
  assertOpen(round)
  return {
    office: {area: 'personnel', unitId: round.unitId},
    from: {label: 'salaryRound.form.scores.title', href: `${roundPath(id)}/scores`},
    form: scoresForm(round),
    atOnce: true,
    async take(tx, _, table) {
      const {people, hasOwn} = await answerScores(tx, deps, id, table)
      return {
        location: roundPath(id),
        flash: {key: `salaryRound.form.scores.${hasOwn ? 'withoutOwn' : 'said'}`, values: {people}},
      }
    },
  }
}

/** All rows or none. The sender is usually in his own list, so his row is left for a colleague instead of refused. */
async function answerScores(tx: Tx, deps: Deps, id: string, table: Table) {
  const round = await openRound(tx, id)
  const byOfficial = new Map((await allEditions(tx.db, id)).map((line) => [line.officialId, line]))
  const find = await officialFinder(tx.db, deps.keys, table.rows, {
    provinceId: round.unitId,
    includes: (officialId) => byOfficial.has(officialId),
    unknown: 'salaryRound.problem.notInRound',
  })
  const seen = new Set<string>()
  const rows = await wholeTable(table, scoresForm(round).columns, async (values) => {
    const who = await find(values)
    if (typeof who !== 'string') return {problems: [who]}
    if (seen.has(who)) throw invalidField('name', 'personnel.row.twice')
    seen.add(who)
    const line = byOfficial.get(who)!
    const scores = parseFields(scoreFields, values)
    const {score} = recordedOf(line)
    if (score === null) return {data: {line, answers: {...answersOf(line), ...scores}}}
    if ((meanScore(scores) ?? score) !== score)
      throw invalidField('score', 'salaryRound.problem.otherScore', {score: hundredthsText(score)})
    return {}
  })
  const changed = rows
    .map((row) => ({...row, ...answerChanges(answersOf(row.line), row.answers)}))
    .filter(({after}) => Object.keys(after).length > 0)
  const people = await namedOfficials(
    tx.db,
    changed.map(({line}) => line.officialId),
  )
  const own = people.filter((each) => isSamePerson(each, tx.actor)).map(({officialId}) => officialId)
  const taken = changed.filter(
    ({line}) => can(tx.ability, 'edit', 'SalaryLine', line) && !own.includes(line.officialId),
  )
  const judging = await judgingOf(deps, tx.db, round)
  await changeLines(
    tx.db,
    taken.map(({line, answers}) => {
      const next = {recorded: line.recorded, answers: JSON.stringify(answers)}
      return [line, {answers: next.answers, ...judged(next, judging)}]
    }),
  )
  for (const {line, before, after} of taken) lines.tell(tx, line, 'changed', {before, after})
  rounds.tell(tx, round, 'scores-imported', {after: {count: taken.length}})
  return {people: taken.length, hasOwn: taken.length < changed.length}
}
