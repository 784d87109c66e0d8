// The form fields that ask whom a matter concerns. They are shared by intake, triage and the dedicated form.

import type {Deps, Reader} from '#core'
import {type Problem, pluckIds} from '#lib'
import {matchInterestConflicts} from '#modules/committee'
import {resolveOfficialByName} from '#modules/integrity'
import {listOfficialRelatives} from '#modules/personnel'
import {cleanText, type Day, isSameFullName} from '#thai'
import {buildTranslatedOptions, field, type Input} from '#web'
import {buildFieldError, optionalChoice} from '#web/fields'
import {idCheckboxesField} from '../desk/matter-form.ts'
import {listRecipientAgencies} from '../link/letter.ts'
import {translateToThai} from '../notification/notification.ts'
import {listMatterRoleHolders} from './concern.store.ts'
import {
  areAllCentreStaffBarred,
  buildPersonAccessBar,
  type MatterAccessBar,
  type MatterRoleHolder,
  positionsExcludableFromMatter,
} from './concern.ts'
import {buildPositionHolderAccessBars} from './mention.ts'

const maxNames = 30

type ProvinceContext = {db: Reader; provinceId: string; day: Day}

const headOfField = (agencies: readonly {id: string; name: string}[]) =>
  field.custom(
    {
      kind: 'select',
      label: 'concern.field.headOf',
      optional: true,
      options: agencies.map(({id, name}) => ({value: id, label: name})),
    },
    optionalChoice(pluckIds(agencies)),
  )

export const peopleConcernedFields = {
  named: field.checkboxes([...positionsExcludableFromMatter, 'nobody'], 'role', {
    label: 'concern.field.named',
    help: 'concern.help.named',
    options: (t) => [
      ...buildTranslatedOptions(positionsExcludableFromMatter, 'role', t),
      {value: 'nobody', label: t('concern.nobody')},
    ],
  }),
  headOf: headOfField([]),
  accused: field.textarea(4000, {
    label: 'concern.field.accused',
    help: 'concern.help.accused',
    optional: true,
    rows: 2,
  }),
}

export const accessBarCorrectionFields = {
  ...peopleConcernedFields,
  lifted: idCheckboxesField('concern.field.lifted'),
  reason: field.text(500, {optional: true}),
}
export type AccessBarCorrectionInput = Input<typeof accessBarCorrectionFields>

/** Loads the `headOf` field with the province's agencies as options, for a form's `adapt` hook. */
export const loadAgencyHeadField = async ({db, clock}: Deps, provinceId: string) => ({
  headOf: headOfField(await listRecipientAgencies(db, provinceId, clock.today())),
})

/**
 * Prefills the form that asks whom a matter concerns with the people mentioned in the matter's text. Those people are
 * provisionally barred from the matter, and regain access only if a user deliberately removes them from the form.
 */
export function prefillPeopleConcernedForm(existingBars: readonly MatterAccessBar[]) {
  const mentioned = existingBars.filter(({why}) => why === 'mentioned')
  return {
    named: mentioned.flatMap(({post}) => post ?? []),
    accused: [...new Set(mentioned.flatMap(({post, name}) => (post ? [] : name)))].join('\n'),
  }
}

/**
 * Looks up the names typed into the form, one per line, and returns the entries that bar those people from the matter.
 * Each name is first compared with the accounts in `holders`, because some of these users are not in the personnel
 * register.
 */
async function barsOnNames(where: ProvinceContext, holders: readonly MatterRoleHolder[], typed: string | null) {
  const names = [...new Set((typed ?? '').split('\n').map(cleanText))].filter(Boolean)
  const bars: MatterAccessBar[] = []
  const problems =
    names.length > maxNames ? [buildFieldError('accused', 'intake.problem.tooMany', {most: maxNames})] : []
  for (const name of names.slice(0, maxNames)) {
    const accounts = holders.filter((holder) => isSameFullName(holder.name, name))
    bars.push(...accounts.map((holder) => buildPersonAccessBar(holder, 'named')))
    if (accounts.length > 0) continue
    const found = await resolveOfficialByName(where, name.slice(0, 240))
    if (!('key' in found)) bars.push(buildPersonAccessBar({...found, accountId: null}, 'named'))
    else if (found.key !== 'docket.problem.notInRegister') problems.push({field: 'accused', message: found})
    else problems.push(buildFieldError('accused', 'concern.problem.unknown', found.values))
  }
  return {bars, problems}
}

async function barsOnKin(
  {db, day}: ProvinceContext,
  holders: readonly MatterRoleHolder[],
  accused: readonly MatterAccessBar[],
): Promise<MatterAccessBar[]> {
  if (accused.length === 0) return []
  const officialIds = new Set([...holders, ...accused].flatMap(({officialId}) => officialId ?? []))
  const seats = holders.map((holder, at) => ({...holder, id: String(at)}))
  const kin = matchInterestConflicts(seats, accused, await listOfficialRelatives(db, [...officialIds], day))
  return seats
    .filter(({id}) => kin.some(({memberId, ground}) => memberId === id && ground !== 'party'))
    .map((seat) => buildPersonAccessBar(seat, 'kin'))
}

/**
 * The parsed answer on whom a matter concerns. `bars` is null if the question was not answered, and empty if the answer
 * was 'nobody'.
 */
export type InvolvedPeopleAnswer = {bars: MatterAccessBar[] | null; problems: Problem[]}

/**
 * Validates the answer to the form question 'Whom does this matter concern?'. Returns an access restriction (bar) for
 * each person or position named. The restrictions in `existingBars` stay in force whatever the answer is.
 */
export async function parsePeopleConcernedForm(
  where: ProvinceContext,
  {named = [], headOf, accused = null}: Partial<Input<typeof peopleConcernedFields>>,
  existingBars: readonly MatterAccessBar[] = [],
): Promise<InvolvedPeopleAnswer> {
  const problems: Problem[] = []
  if (named.length === 0 && !headOf && !accused) return {bars: null, problems}

  const agencies = await listRecipientAgencies(where.db, where.provinceId, where.day)
  const holders = await listMatterRoleHolders(where.db, where.day)
  const byName = await barsOnNames(where, holders, accused)
  const bars = [
    ...positionsExcludableFromMatter.flatMap((post) =>
      named.includes(post) ? buildPositionHolderAccessBars(holders, post, 'named') : [],
    ),
    ...byName.bars,
  ]
  const agency = agencies.find(({id}) => id === headOf)
  if (agency) {
    const inAgency = holders.filter(({scopeId}) => scopeId === agency.id)
    const head = translateToThai('concern.headOf', {agency: agency.name}).slice(0, 240).trim()
    for (const bar of buildPositionHolderAccessBars(inAgency, 'unit-head', 'named'))
      bars.push({...bar, agencyId: agency.id, name: bar.accountId ? bar.name : head})
  }
  bars.push(...(await barsOnKin(where, holders, bars)))
  const all = [...existingBars, ...bars]
  if (named.includes('nobody') && (all.length > 0 || accused))
    problems.push(buildFieldError('named', `concern.problem.${existingBars.length > 0 ? 'stillBarred' : 'both'}`))
  else if (bars.length > 0 && areAllCentreStaffBarred(holders, all))
    problems.push(buildFieldError('named', 'concern.problem.nobodyLeft'))
  return {bars, problems: [...problems, ...byName.problems]}
}
