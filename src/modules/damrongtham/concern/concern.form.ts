// The question whom a matter concerns, as intake, sorting and its own form ask it.
import {z} from 'zod'
import type {Reader, Translate} from '#core'
import type {Problem} from '#lib'
import {conflictsOf} from '#modules/committee'
import {officialMeant} from '#modules/integrity'
import {relativesOf} from '#modules/personnel'
import {cleanText, type Day, isCalled} from '#thai'
import {type FieldDefinition, fieldsIn, optionsOf, type State} from '#web'
import {choices, optionalChoice, optionalText, problemAt, zodProblems} from '#web/fields'
import {agenciesOf} from '../link/letter.ts'
import {thai} from '../telling/telling.ts'
import {holdersOn} from './concern.store.ts'
import {type Bar, barOn, type Holder, leavesNobody, posts} from './concern.ts'
import {barsOnPost} from './mention.ts'

const mostNames = 30
const longest = 4000

type Where = {db: Reader; provinceId: string; day: Day}

export async function concernFields({db, provinceId, day}: Where, t: Translate) {
  const field = fieldsIn('concern')
  const named = [...optionsOf(posts, 'role', t), {value: 'nobody', label: t('concern.nobody')}]
  const agencies = (await agenciesOf(db, provinceId, day)).map(({id, name}) => ({value: id, label: name}))
  return {
    named: field('named', 'checkboxes', {help: true, options: named}),
    headOf: field('headOf', 'select', {optional: true, options: agencies}),
    accused: field('accused', 'textarea', {help: true, optional: true, max: longest, rows: 2}),
  } satisfies Record<string, FieldDefinition>
}

/** What the text mentions is ticked beforehand, so that only a look at it opens the matter to them. */
export function concernValues(standing: readonly Bar[]) {
  const mentioned = standing.filter(({why}) => why === 'mentioned')
  return {
    named: mentioned.flatMap(({post}) => post ?? []),
    accused: [...new Set(mentioned.flatMap(({post, name}) => (post ? [] : name)))].join('\n'),
  }
}

/** People with a role here are found by the name of their account, as not all of them are in the register. */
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

/** `bars` is null where the question was not answered, which is not the same as 'nobody'. */
export type Concern = {bars: Bar[] | null; problems: Problem[]}

/** Reads the answer from a form. `standing`: the bars that stay whatever it says. */
export async function readConcern(where: Where, body: State['body'], standing: readonly Bar[] = []): Promise<Concern> {
  const agencies = await agenciesOf(where.db, where.provinceId, where.day)
  const problems: Problem[] = []
  function read<T>(name: string, schema: z.ZodType<T>): T | undefined {
    const {data, error} = z.object({[name]: schema}).safeParse({[name]: body[name]})
    if (error) problems.push(...zodProblems(error))
    return data?.[name]
  }
  const named = read('named', choices([...posts, 'nobody'])) ?? []
  const headOf = read('headOf', optionalChoice(agencies.map(({id}) => id)))
  const accused = read('accused', optionalText(longest)) ?? null
  if (named.length === 0 && !headOf && !accused) return {bars: null, problems}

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
