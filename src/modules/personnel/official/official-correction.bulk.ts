// Corrects one field in the files of the officials who are ticked in a list.
import {canSome, mapInBatches, type Translate} from '#core'
import {invalidField, type Message} from '#lib'
import {type BulkContext, type BulkPlan, defineBulkAction} from '#services/lists'
import {formatBaht, isDay} from '#thai'
import {field, type Input, toUntranslatedOptions} from '#web'
import {buildFieldError, optionalChoice} from '#web/fields'
import {affiliationKind, planAffiliationChanges, saveAffiliationChanges} from '../entry/affiliation.plan.ts'
import {findExceededChangeLimit} from '../import/import-moves.ts'
import {hasChangesRequiringPersonnelOrder} from '../import/import-row.ts'
import {loadProfilesWithLeave} from '../leave/person.store.ts'
import {validateLeaveWithinService} from '../leave/person.ts'
import {positionLevels, positionTypes} from '../position/position-level.ts'
import {findSharingOfficialIds} from '../position/shared-post.store.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {
  collectSectionFields,
  type OfficialFormBody,
  officialCorrectionSections,
  officialHistoryEditTypes,
  officialUnitOptions,
  toOfficialFormValues,
} from './change/index.ts'
import {findCorrectionRefusal, saveOfficialCorrections} from './official.actions.ts'
import {onOfficials, type SelectedOfficial} from './official.bulk.ts'
import {civilServant, officialsPath, personnelTypes} from './official.ts'
import {type PreparedCorrection, prepareOfficialCorrections} from './official-checks.ts'
import {loggedOfficialFields} from './official-correction.ts'
import {readOfficialField} from './official-row.ts'
import {isDepartedStatus, notAppointedStatus, officialStatuses} from './official-status.ts'
import {unusualConfirmationField} from './unusual.ts'

/** The history that each field of the file belongs to, or null if the field is not dated. */
const historyKinds = {
  unitId: 'posting',
  personnelType: 'posting',
  positionTitle: 'posting',
  positionLevel: 'posting',
  positionNumber: 'posting',
  salary: 'salary',
  status: 'status',
  education: null,
  phone: null,
  email: null,
} as const
type FileField = keyof typeof historyKinds

const isFileField = (name: string): name is FileField => Object.hasOwn(historyKinds, name)
const names = [...Object.keys(historyKinds), ...affiliationKind.fields.map(({name}) => name)]
const datedNames = names.filter((name) => !isFileField(name) || historyKinds[name])
const textNames = ['positionTitle', 'education', 'ministry', 'department', 'registerKeeper', 'payer']
const postNames = ['personnelType', 'positionLevel']

const labelOf = (name: string) => (isFileField(name) ? `official.field.${name}` : `entry.field.belonging.${name}`)
const shownFor = (...is: string[]) => ({optional: true, shownIf: {field: 'field', is}}) as const

const formFields = collectSectionFields(officialCorrectionSections)

/** A list with the options of the file's form. */
const choiceOf = <V extends string>(name: string, values: readonly V[], chosen = [name]) =>
  field.custom(
    {
      kind: 'select',
      options: formFields[name]?.widget.options ?? [],
      label: `official.field.${name}`,
      ...shownFor(...chosen),
    },
    optionalChoice(values),
  )

const fields = {
  field: field.select(names, '', {options: (t) => names.map((value) => ({value, label: t(labelOf(value))}))}),
  text: field.text(255, shownFor(...textNames)),
  unitId: field.reference({label: 'official.field.unitId', ...shownFor('unitId')}),
  personnelType: choiceOf('personnelType', personnelTypes),
  positionType: choiceOf('positionType', positionTypes, postNames),
  positionLevel: choiceOf('positionLevel', positionLevels, postNames),
  status: choiceOf('status', officialStatuses),
  administration: field.select(['provincial', 'central'], 'entry.value.administration', {
    label: labelOf('administration'),
    ...shownFor('administration'),
  }),
  manner: field.radios(officialHistoryEditTypes, 'official.manner', shownFor(...datedNames)),
  since: field.date({help: 'official.help.since', ...shownFor(...datedNames)}),
  reason: field.textarea(2000, {rows: 2, label: 'official.field.reason', help: 'official.help.reason'}),
  orderNumber: field.text(200, {label: 'identity.removal.order', help: true, ...shownFor(...datedNames)}),
}
type Entered = Input<typeof fields>
type AcceptedCorrection = Parameters<typeof saveOfficialCorrections>[1][number]

/** These values differ by person. The file's form parses them. */
const rowFields = Object.fromEntries(
  ['positionNumber', 'salary', 'phone', 'email'].map((name) => [
    name,
    field.text(255, {optional: true, label: labelOf(name)}),
  ]),
)

const valueFieldOf = (name: string) => (textNames.includes(name) ? 'text' : name) as 'text'

const alreadySet = {key: 'official.bulk.alreadySet'}
const translateAll = (messages: readonly Message[], t: Translate) => messages.map(({key, values}) => t(key, values))

const describeChange = (label: string, before: unknown, after: unknown) =>
  `${label}: ${before ?? '–'} → ${after ?? '–'}`

function describeCorrection({change}: PreparedCorrection, directory: UnitDirectory, t: Translate): string {
  const {before = {}, after = {}} = change ?? {}
  function format(name: string, value: unknown) {
    if (typeof value === 'boolean') return t(value ? 'layout.yes' : 'layout.no')
    if (name === 'salary' && typeof value === 'number') return formatBaht(value)
    if (name === 'unitId') return directory.get(String(value))?.label
    return isDay(String(value)) ? t('official.bulk.day', {day: String(value)}) : value
  }
  return loggedOfficialFields
    .filter((name) => name in after)
    .map((name) => describeChange(t(`official.field.${name}`), format(name, before[name]), format(name, after[name])))
    .join(' · ')
}

/** Lists the questions that the file's form would ask, and the vacancy that it would report after saving. */
function listWarnings({row, problems, questions, change}: PreparedCorrection, t: Translate): string[] {
  const unusual = problems.filter(({confirmedBy}) => confirmedBy).map(({message}) => message)
  const {positionId, positionNumber: number} = row
  const isVacated = positionId && number && change?.positionId === null && change.row.positionNumber === number
  return [
    ...translateAll([...unusual, ...questions], t),
    ...(isVacated ? [`${t('official.postHolding.label', {number})}: ${t('official.postHolding.vacant')}`] : []),
  ]
}

/** Finds the leave that each planned departure would cut short. */
async function loadLeaveWarnings({db, t}: BulkContext, prepared: readonly PreparedCorrection[]) {
  const departures = new Map(
    prepared.flatMap(({row, change}) =>
      (change?.steps ?? [])
        .filter(({kind, values}) => kind === 'status' && isDepartedStatus(values.status))
        .map(({step}) => [row.id, step.validFrom] as const),
    ),
  )
  const people = departures.size > 0 ? await loadProfilesWithLeave(db, [...departures.keys()]) : []
  return new Map(
    people.map(({id, leaves}) => {
      const departed = {breaks: [{from: departures.get(id) ?? null, backOn: null}], elsewhere: []}
      const cut = leaves.filter((leave) => validateLeaveWithinService(departed, leave, '').length > 0)
      return [id, cut.map(({fromDay: from, toDay: to}) => t('leave.problem.outsideService', {from, to}))]
    }),
  )
}

/** Finds the corrections after which the file would say that somebody else has the same position number. */
async function loadSharedNumberWarnings({db, t}: BulkContext, accepted: readonly AcceptedCorrection[]) {
  const moved = accepted.flatMap(({row: {id, status, positionId: former}, change: {steps, positionId}}) => {
    const posting = steps.find(({kind}) => kind === 'posting')?.values
    if (!posting || isDepartedStatus(status) || (positionId !== null && positionId === former)) return []
    const {personnelType, positionNumber, unitId} = posting
    return {id, personnelType, positionNumber, unitId, positionId}
  })
  const sharing = await findSharingOfficialIds(db, moved)
  return new Map(
    moved
      .filter(({id}) => sharing.has(id))
      .map(({id, positionNumber}) => [id, [t('official.notice.postShared', {number: positionNumber ?? ''})]]),
  )
}

function listRefusals({row, values, problems}: PreparedCorrection, typedNames: FileField[], t: Translate): string[] {
  if (typedNames[0] === 'positionLevel' && row.personnelType !== civilServant)
    return [t('official.bulk.noLevel', {category: row.personnelType})]
  if (typedNames.every((name) => values[name] === readOfficialField(row, name))) return [t(alreadySet.key)]
  return problems
    .filter(({field, confirmedBy}) => !confirmedBy && field !== unusualConfirmationField)
    .map(({field, message: {key, values}}) =>
      loggedOfficialFields.some((name) => name === field)
        ? `${t(`official.field.${field}`)}: ${t(key, values)}`
        : t(key, values),
    )
}

/** Fills in the file's form for each official, as if only this field had been edited. */
async function planFileField(
  context: BulkContext,
  officials: readonly SelectedOfficial[],
  name: FileField,
  input: Entered,
  valueFor: (id: string) => string,
): Promise<BulkPlan> {
  const {db, deps, t} = context
  const kind = historyKinds[name]
  const {positionType, positionLevel, manner, since, orderNumber} = input
  const post = postNames.includes(name)
    ? {...(positionType && {positionType}), ...(positionLevel && {positionLevel})}
    : {}
  const timing = kind && {
    [`${kind}Manner`]: manner ?? '',
    [`${kind}Since`]: since ?? '',
    orderNumber: orderNumber ?? '',
  }
  const forms = await mapInBatches(officials, (row) => ({
    row,
    body: {...toOfficialFormValues(row, 'th'), ...post, ...timing, [name]: valueFor(row.id)} as OfficialFormBody,
  }))
  const prepared = await prepareOfficialCorrections(context, deps.keys, forms)
  const directory = await unitDirectory(db)
  const leaveWarnings = await loadLeaveWarnings(context, prepared)
  const typedNames = [name, ...Object.keys(post)] as FileField[]
  const refusals = await mapInBatches(prepared, (each) => listRefusals(each, typedNames, t))
  const accepted = prepared.flatMap(({row, change}, at) => (change && !refusals[at]?.length ? {row, change} : []))
  const numberWarnings = await loadSharedNumberWarnings(context, accepted)
  const outcomes = await mapInBatches(prepared, (each, at) => ({
    id: each.row.id,
    change: describeCorrection(each, directory, t),
    warnings: [...listWarnings(each, t), ...[leaveWarnings, numberWarnings].flatMap((of) => of.get(each.row.id) ?? [])],
    refusals: refusals[at] ?? [],
  }))
  const moved = accepted.filter(({change}) =>
    hasChangesRequiringPersonnelOrder(Object.entries(change.before).map(([field, before]) => ({field, before}))),
  )
  const exceeded = await findExceededChangeLimit(context, moved.length)
  if (exceeded) throw invalidField('', 'official.bulk.orderNeeded', exceeded)
  return {outcomes, write: (tx) => saveOfficialCorrections(tx, accepted, input.reason)}
}

async function planAffiliationField(
  context: BulkContext,
  officials: readonly SelectedOfficial[],
  input: Entered,
): Promise<BulkPlan> {
  const {t} = context
  const {field: name, manner, since, reason} = input
  const value = input[valueFieldOf(name)] ?? ''
  const change = {name, value, since, isCorrection: manner === 'correction'}
  const planned = (await planAffiliationChanges(context, officials, change)).map((each) =>
    each.oldValue === value ? {...each, problems: [alreadySet]} : each,
  )
  const format = (text: unknown) => (text && name === 'administration' ? t(`entry.value.administration.${text}`) : text)
  return {
    outcomes: await mapInBatches(planned, ({official, oldValue, problems}) => ({
      id: official.id,
      change: describeChange(t(labelOf(name)), format(oldValue), format(value)),
      refusals: translateAll(problems, t),
    })),
    write: (tx) =>
      saveAffiliationChanges(
        tx,
        planned.filter(({problems}) => problems.length === 0),
        reason,
      ),
  }
}

export const correctFieldOfOfficials = defineBulkAction<SelectedOfficial, typeof fields, typeof rowFields>({
  ...onOfficials,
  path: `${officialsPath}/selection`,
  messages: 'official.bulk',
  allows: (ability) => canSome(ability, 'correct', 'Official'),
  fields,
  rowFields: ({field: chosen}) => Object.fromEntries(Object.entries(rowFields).filter(([name]) => name === chosen)),
  widgets: async ({db, ability}) => ({
    unitId: {options: officialUnitOptions({ability, directory: await unitDirectory(db)}, null)},
    status: {
      optional: false,
      options: toUntranslatedOptions(officialStatuses).map((option) =>
        option.value === notAppointedStatus ? {...option, onlyIf: {field: 'manner', is: ['correction']}} : option,
      ),
    },
    positionType: {help: 'official.bulk.help.positionType'},
    ...Object.fromEntries(
      ['text', 'personnelType', 'administration', 'manner'].map((name) => [name, {optional: false}]),
    ),
  }),
  check({field: name = '', manner, since, ...input}) {
    const isDated = datedNames.includes(name)
    return [
      ...(input[valueFieldOf(name)] === null ? [buildFieldError(valueFieldOf(name), 'form.required')] : []),
      ...(isDated && manner === null ? [buildFieldError('manner', 'form.choiceRequired')] : []),
      ...(isDated && manner === 'change' && since === null
        ? [buildFieldError('since', 'official.file.sinceMissing')]
        : []),
    ]
  },
  async plan(context, officials, input, rowInputOf) {
    const name = input.field
    const valueFor = (id: string) => (name in rowFields ? rowInputOf(id)[name] : input[valueFieldOf(name)]) ?? ''
    const findRefusal = (row: SelectedOfficial) =>
      findCorrectionRefusal(context, row) ?? (valueFor(row.id) === '' ? 'official.bulk.noValue' : null)
    const byRefusal = Map.groupBy(officials, findRefusal)
    const open = byRefusal.get(null) ?? []
    const {outcomes, write} = await (isFileField(name)
      ? planFileField(context, open, name, input, valueFor)
      : planAffiliationField(context, open, input))
    const refused = [...byRefusal].flatMap(([key, rows]) =>
      key ? rows.map(({id}) => ({id, refusals: [context.t(key)]})) : [],
    )
    return {outcomes: [...outcomes, ...refused], write}
  },
})
