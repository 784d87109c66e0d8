import {z} from 'zod'
import {type Caller, can, canSome, type Tx} from '#core'
import {forbidden, invalid, invalidField, notFound} from '#lib'
import {decorationNames, lockProvince, provinceOfUnit, recordDecorations, serviceMedal} from '#modules/personnel'
import type {Day} from '#thai'
import {type Ctx, nothingElse, readTicks, tickedAmong} from '#web'
import {choice, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {type Proposal, proposals} from './decoration.ts'
import {type Listed, listOf, thisYear, type View} from './list.ts'
import {holds, usualName} from './reach.ts'

/** Nobody acts on his own. */
export const mayActOn = ({ability, actor}: Pick<Caller, 'ability' | 'actor'>, {career}: Listed): boolean =>
  career.id !== actor.officialId && can(ability, 'edit', 'DecorationProposal', career)

type Body = Ctx['state']['body']

/** `within` narrows the list as it was shown. */
export type Which = {year: number; view: View; within?: (row: Listed) => boolean}

const byHand = z.object({decoration: choice(decorationNames), ground: requiredText(1000)})
const dropping = z.object({whyDropped: requiredText(1000)})
const notYet = (field: string, day: Day | undefined, today: Day) =>
  day && day > today ? [problemAt(field, 'decoration.problem.notYet')] : []

const sending = (today: Day) =>
  withCrossChecks(z.object({letter: requiredText(100), sentOn: thaiDate()}), ({sentOn}) =>
    notYet('sentOn', sentOn, today),
  )

const announcing = (year: number, today: Day) =>
  withCrossChecks(z.object({gazette: requiredText(200), grantedOn: thaiDate()}), ({grantedOn}) =>
    grantedOn && thisYear(grantedOn) < year
      ? [problemAt('grantedOn', 'decoration.problem.beforeYear', {year})]
      : notYet('grantedOn', grantedOn, today),
  )

/** Takes the ticked rows of one view a step further, all or none. @returns how many @throws Refusal */
export async function advance(tx: Tx, {year, view, within = () => true}: Which, body: Body): Promise<number> {
  if (!canSome(tx.ability, 'edit', 'DecorationProposal')) throw forbidden()
  let count = 0
  async function ticked<S extends z.ZodType>(schema: S) {
    const {ticks, ...input} = readTicks(schema, body)
    await lockProvinces(tx)
    const listed = await listOf(tx.db, tx.ability, year, tx.today)
    const rows = tickedAmong(
      listed.filter((row) => row.view === view && within(row) && mayActOn(tx, row)),
      ticks,
    )
    count = rows.length
    return [rows, input as z.output<S>] as const
  }
  const isUnderWay = view === 'proposed' || view === 'sent'
  if (isUnderWay && body.step === 'drop') await change(tx, ...(await ticked(dropping)), 'dropped')
  else if (view === 'reach') await propose(tx, year, (await ticked(nothingElse))[0], null)
  else if (view === 'not') await propose(tx, year, ...(await ticked(byHand)))
  else if (view === 'proposed') await change(tx, ...(await ticked(sending(tx.today))), 'sent')
  else if (view === 'sent') await announce(tx, ...(await ticked(announcing(year, tx.today))))
  else if (view === 'dropped')
    for (const row of (await ticked(nothingElse))[0]) await proposals.remove(tx, row.proposal!)
  else throw notFound()
  return count
}

/** Two who act on one list do so one after the other. */
async function lockProvinces({db, actor}: Tx): Promise<void> {
  const units = actor.grants.flatMap(({scopeKind, scopeId}) => (scopeKind === 'unit' && scopeId) || [])
  const provinces = await Promise.all(units.map((id) => provinceOfUnit(db, id)))
  for (const id of new Set(provinces.sort())) await lockProvince(db, id)
}

async function propose(tx: Tx, year: number, rows: Listed[], input: z.output<typeof byHand> | null) {
  const problems = rows.flatMap(({career, family}) => {
    const isOther = (input?.decoration === serviceMedal) !== (family === 'medal')
    const key = input && (isOther ? 'otherFamily' : holds(career, input.decoration) && 'held')
    return key ? {field: '', message: {key: `decoration.problem.${key}`, values: {name: career.name}}} : []
  })
  if (problems.length > 0) throw invalid(problems)
  const made = rows.map(({career: {id: officialId, unitId}, family, decoration}) => ({
    ...{unitId, officialId, year, family, state: 'proposed' as const},
    ...(input ?? {decoration: decoration ?? ''}),
  }))
  await proposals.addAll(tx, made, 'proposed')
}

async function change(tx: Tx, rows: Listed[], input: Partial<Proposal>, state: Proposal['state']) {
  for (const {proposal} of rows) await proposals.change(tx, proposal!, {...input, state}, state)
}

/** The gazette writes the entry in each file, unless somebody has typed it there already. */
async function announce(tx: Tx, rows: Listed[], input: {gazette: string; grantedOn: Day}): Promise<void> {
  const early = rows.find(({proposal}) => (proposal?.sentOn ?? '') > input.grantedOn)
  if (early) {
    const values = {name: early.career.name, day: early.proposal?.sentOn ?? ''}
    throw invalidField('grantedOn', 'decoration.problem.beforeSent', values)
  }
  await change(tx, rows, input, 'announced')
  const granted = rows
    .filter(({career, decoration}) => !career.decorations.some(({name}) => usualName(name) === decoration))
    .map(({career: {id, unitId}, decoration}) => ({official: {id, unitId}, decoration: decoration ?? ''}))
  await recordDecorations(tx, granted, input.grantedOn, input.gazette)
}
