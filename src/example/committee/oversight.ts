// Seeds the projects that the example's Good Governance Committee oversees: one with a site visit and the agency's
// reply, and one only selected.

import {type Deps, type Tx, transact} from '#core'
import {fixedInstantClock} from '#lib'
import {listCommitteeMembersOn} from '#modules/committee/committee/member.store.ts'
import {
  changeOversightLetter,
  recordOversightAnswer,
  recordOversightLetter,
} from '#modules/committee/oversight/letter.actions.ts'
import {addOversightProject, recordOversightVisit} from '#modules/committee/oversight/oversight.actions.ts'
import type {ProjectInput} from '#modules/committee/oversight/oversight.fields.ts'
import {addDays, type Day, fiscalYearOf} from '#thai'
import {loadDemoCallerByUsername} from '../acting.ts'
import {oversightText} from './texts/index.ts'

export async function seedProjectOversight(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'secretary')
  const committee = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', 'good-governance')
    .executeTakeFirstOrThrow()
  const today = deps.clock.today()
  const on = <T>(day: Day, act: (tx: Tx) => Promise<T>) =>
    transact({...deps, clock: fixedInstantClock(day, `${day}T04:30:00.000Z`)}, caller, act)
  const choose = (day: Day, input: Omit<ProjectInput, 'fiscalYear'>) =>
    on(day, (tx) => addOversightProject(tx, committee.id, {...input, fiscalYear: fiscalYearOf(today)}))
  const road = await choose(addDays(today, -60), {
    name: oversightText.road.name,
    agency: oversightText.road.agency,
    budgetSource: oversightText.budgetSource,
    budget: 1_850_000_000,
    reason: oversightText.road.reason,
  })
  await choose(addDays(today, -60), {
    name: oversightText.water.name,
    agency: oversightText.water.agency,
    budgetSource: oversightText.budgetSource,
    budget: 640_000_000,
    reason: oversightText.water.reason,
  })
  const visitedOn = addDays(today, -40)
  const seated = await listCommitteeMembersOn(deps.db, [committee.id], visitedOn)
  const members = seated.flatMap(({name, counted}) => (counted && name ? name : [])).slice(0, 4)
  const observations = oversightText.road.observations
  const visit = {visitedOn, members, others: oversightText.road.others, observations, found: 'nothing' as const}
  await on(visitedOn, (tx) => recordOversightVisit(tx, road, visit, []))
  const sentOn = addDays(today, -33)
  const text = oversightText.road.advice
  const advice = {addressee: 'agency' as const, letter: 'มห 0017.2/118', sentOn, text, ownerUnitId: null, dueOn: null}
  const id = await on(sentOn, (tx) =>
    recordOversightLetter(tx, deps, road, null, {...advice, letter: null, sentOn: null}),
  )
  await on(sentOn, (tx) => changeOversightLetter(tx, deps, {projectId: road, id}, {...advice, version: 1}))
  const answeredOn = addDays(today, -18)
  const answer = {
    answeredOn,
    answerLetter: null,
    answer: oversightText.road.answer,
    version: 2,
    files: [],
    wrongScans: [],
  }
  await on(answeredOn, (tx) => recordOversightAnswer(tx, {projectId: road, id}, answer))
}
