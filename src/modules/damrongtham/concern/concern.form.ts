// The form fields that ask whom a matter concerns. They are shared by intake, triage and the dedicated form.

import type {Deps, Reader} from '#core'
import {idsOf, type Problem} from '#lib'
import {conflictsOf} from '#modules/committee'
import {officialMeant} from '#modules/integrity'
import {relativesOf} from '#modules/personnel'
import {cleanText, type Day, isCalled} from '#thai'
import {field, type Input, optionsOf} from '#web'
import {optionalChoice, problemAt} from '#web/fields'
import {tickedIds} from '../desk/matter-form.ts'
import {agenciesOf} from '../link/letter.ts'
import {thai} from '../telling/telling.ts'
import {holdersOn} from './concern.store.ts'
import {type Bar, barOn, type Holder, leavesNobody, posts} from './concern.ts'
import {barsOnPost} from './mention.ts'

const mostNames = 30

type Where = {db: Reader; provinceId: string; day: Day}

const headOfField = (agencies: readonly {id: string; name: string}[]) =>
  field.custom(
    {
      kind: 'select',
      label: 'concern.field.headOf',
      optional: true,
      options: agencies.map(({id, name}) => ({value: id, label: name})),
    },
    optionalChoice(idsOf(agencies)),
  )

export const concernFields = {
  named: field.checkboxes([...posts, 'nobody'], 'role', {
    label: 'concern.field.named',
    help: 'concern.help.named',
    options: (t) => [...optionsOf(posts, 'role', t), {value: 'nobody', label: t('concern.nobody')}],
  }),
  headOf: headOfField([]),
  accused: field.textarea(4000, {
    label: 'concern.field.accused',
    help: 'concern.help.accused',
    optional: true,
    rows: 2,
  }),
}

export const concernCorrectionFields = {
  ...concernFields,
  lifted: tickedIds('concern.field.lifted'),
  reason: field.text(500, {optional: true}),
}
export type ConcernCorrection = Input<typeof concernCorrectionFields>

/** Loads the `headOf` field with the province's agencies as options, for a form's `adapt` hook. */
export const concernChoices = async ({db, clock}: Deps, provinceId: string) => ({
  headOf: headOfField(await agenciesOf(db, provinceId, clock.today())),
})

/**
 * Prefills the form with the people whom the text mentions, so that they regain access only if a user deliberately
 * removes them.
 */
export function concernValues(standing: readonly Bar[]) {
  const mentioned = standing.filter(({why}) => why === 'mentioned')
  return {
    named: mentioned.flatMap(({post}) => post ?? []),
    accused: [...new Set(mentioned.flatMap(({post, name}) => (post ? [] : name)))].join('\n'),
  }
}

/**
 * Converts typed names to bars. People with a relevant role are matched by account name first, because not all of them
 * are in the personnel register.
 */
async function barsOnNames(where: Where, holders: readonly Holder[], typed: string | null) {
  const names = [...new Set((typed ?? '').split('\n').map(cleanText))].filter(Boolean)
  const bars: Bar[] = []
  const problems = names.length > mostNames ? [problemAt('accused', 'intake.problem.tooMany', {most: mostNames})] : []
  for (const name of names.slice(0, mostNames)) {
    const accounts = holders.filter((holder) => isCalled(holder.name, name))
    bars.push(...accounts.map((holder) => barOn(holder, 'named')))
    if (accounts.length > 0) continue
    const found = await officialMeant(where, name.slice(0, 240))
    if (!('key' in found)) bars.push(barOn({...found, accountId: null}, 'named'))
    else if (found.key !== 'docket.problem.notInRegister') problems.push({field: 'accused', message: found})
    else problems.push(problemAt('accused', 'concern.problem.unknown', found.values))
  }
  return {bars, problems}
}

async function barsOnKin({db, day}: Where, holders: readonly Holder[], accused: readonly Bar[]): Promise<Bar[]> {
  if (accused.length === 0) return []
  const officialIds = new Set([...holders, ...accused].flatMap(({officialId}) => officialId ?? []))
  const seats = holders.map((holder, at) => ({...holder, id: String(at)}))
  const kin = conflictsOf(seats, accused, await relativesOf(db, [...officialIds], day))
  return seats
    .filter(({id}) => kin.some(({memberId, ground}) => memberId === id && ground !== 'party'))
    .map((seat) => barOn(seat, 'kin'))
}

/**
 * The parsed answer on whom a matter concerns. `bars` is null if the question was not answered, and empty if the answer
 * was 'nobody'.
 */
export type Concern = {bars: Bar[] | null; problems: Problem[]}

/**
 * Converts the answer on whom a matter concerns to bars, and validates it. `existingBars` remain whatever the answer
 * is.
 */
export async function readConcern(
  where: Where,
  {named = [], headOf, accused = null}: Partial<Input<typeof concernFields>>,
  standing: readonly Bar[] = [],
): Promise<Concern> {
  const problems: Problem[] = []
  if (named.length === 0 && !headOf && !accused) return {bars: null, problems}

  const agencies = await agenciesOf(where.db, where.provinceId, where.day)
  const holders = await holdersOn(where.db, where.day)
  const byName = await barsOnNames(where, holders, accused)
  const bars = [
    ...posts.flatMap((post) => (named.includes(post) ? barsOnPost(holders, post, 'named') : [])),
    ...byName.bars,
  ]
  const agency = agencies.find(({id}) => id === headOf)
  if (agency) {
    const inAgency = holders.filter(({scopeId}) => scopeId === agency.id)
    const head = thai('concern.headOf', {agency: agency.name}).slice(0, 240).trim()
    for (const bar of barsOnPost(inAgency, 'unit-head', 'named'))
      bars.push({...bar, agencyId: agency.id, name: bar.accountId ? bar.name : head})
  }
  bars.push(...(await barsOnKin(where, holders, bars)))
  const all = [...standing, ...bars]
  if (named.includes('nobody') && (all.length > 0 || accused))
    problems.push(problemAt('named', `concern.problem.${standing.length > 0 ? 'stillBarred' : 'both'}`))
  else if (bars.length > 0 && leavesNobody(holders, all))
    problems.push(problemAt('named', 'concern.problem.nobodyLeft'))
  return {bars, problems: [...problems, ...byName.problems]}
}
