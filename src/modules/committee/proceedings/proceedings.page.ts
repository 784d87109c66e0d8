// The view model of the form on which a meeting's proceedings are recorded.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {formatAnnex} from '#services/agenda-offers'
import {callout, type FormModel, field} from '#web'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {meetingPath} from '../meeting/meeting.ts'
import type {PendingAdoption} from '../minutes/adoption.store.ts'
import {isDisciplinaryPenaltyItem} from '../resolution/penalty.ts'
import type {AgendaItemTable} from '../tables.ts'
import {buildRecusalChallengeBallotRows, challengeFieldNames} from './challenges.ts'
import {itemAbsenceKey} from './proceedings.fields.ts'
import type {Proceedings} from './proceedings.store.ts'
import {type ItemOutcome, proceedingsPath} from './proceedings.ts'
import type {ProceedingsFormValues} from './recorded-values.ts'

type FieldModel = FormModel['list'][number]

/** The names of an item's long text fields. The browser omits an unchanged field from the request, to keep the request small. */
export const longTextFieldNames = ['discussion', 'text', 'title', 'background', 'proposal'] as const

const pickRowFields = <const Name extends string>({fields}: FormModel, key: string, names: readonly Name[]) =>
  Object.fromEntries(names.map((name) => [name, fields[field.rowField(name, key)] ?? null])) as Record<
    Name,
    FieldModel | null
  >

const hasValueOrError = (each: FieldModel | null | undefined) => Boolean(each?.value || each?.error)

function buildMemberRow(
  {allowsSubstitutes, editable}: Proceedings,
  {form, values}: Pick<ProceedingsFormState, 'form' | 'values'>,
  seat: Proceedings['seats'][number],
  t: Translate,
) {
  const row = pickRowFields(form, seat.id, [
    'attendance',
    'absence',
    'substitute',
    'arrived',
    'left',
    'firstItem',
    'lastItem',
  ])
  // Missed items are stored with each item. Once some are recorded, they are corrected there.
  const hasMissedItems = editable.some(({id}) => values[field.rowField('away', itemAbsenceKey(id, seat.id))] === 'out')
  const itemChoice = (each: FieldModel | null) =>
    each && seat.counts && (!hasMissedItems || hasValueOrError(each)) ? {...each, searchable: false} : null
  return {
    ...row,
    attendance: row.attendance && {
      ...row.attendance,
      label: `${seat.name} (${t(`committee.capacity.${seat.capacity}`)})`,
    },
    absence: seat.counts ? row.absence : null,
    substitute: allowsSubstitutes ? row.substitute : null,
    firstItem: itemChoice(row.firstItem),
    lastItem: itemChoice(row.lastItem),
    hasMissedItems,
    isUnfolded: [row.substitute, row.arrived, row.left, row.firstItem, row.lastItem].some(hasValueOrError),
  }
}

const usualOutcomes: readonly string[] = ['noted', 'resolved', 'voted'] satisfies ItemOutcome[]

/** Splits the radio buttons of an item's outcome into the usual ones and the rare ones, which are folded. */
function splitOutcomes(outcome: FieldModel | null, t: Translate) {
  if (!outcome) return {usualOutcome: null, rareOutcome: null}
  const optionsOf = (isUsual: boolean) => outcome.options.filter(({value}) => usualOutcomes.includes(value) === isUsual)
  const label = t('proceedings.field.rareOutcome')
  return {
    usualOutcome: {...outcome, options: optionsOf(true)},
    rareOutcome: {...outcome, id: `${outcome.id}-rare`, label, error: null, options: optionsOf(false)},
  }
}

function buildItemRow(
  proceedings: Proceedings,
  {form, values}: Pick<ProceedingsFormState, 'form' | 'values'>,
  item: AgendaItemTable,
  t: Translate,
) {
  const {seats, numbers, resolutions, awaitingConfirmation} = proceedings
  const row = pickRowFields(form, item.id, [
    ...longTextFieldNames,
    ...(['outcome', 'penalty', 'corrected', 'way', 'for', 'against', 'opponents', 'abstainers'] as const),
    ...(['abstained', 'casting', 'instead', 'order', 'presider'] as const),
  ])
  const away = seats.flatMap(({id}) => pickRowFields(form, itemAbsenceKey(item.id, id), ['away']).away ?? [])
  const challenges = buildRecusalChallengeBallotRows(proceedings, item.id).map(({key}) =>
    pickRowFields(form, key, challengeFieldNames),
  )
  const isDecided = resolutions.some(({itemId}) => itemId === item.id)
  const isRecorded = (text: FieldModel | null) =>
    text !== null && text.value.replaceAll('\r\n', '\n') === values[text.name]
  const outcomes = splitOutcomes(row.outcome, t)
  const hasChallenge = challenges.some((each) => Object.values(each).some(hasValueOrError))
  const agendaPlace = proceedings.items.filter(({state}) => state !== 'withdrawn').indexOf(item) + 1
  const isOutOfOrder = hasValueOrError(row.order) && row.order?.value !== String(agendaPlace)
  const hasRareOutcome = Boolean(outcomes.rareOutcome?.options.some(({selected}) => selected))
  return {
    ...row,
    ...outcomes,
    anchor: `item-${item.id}`,
    place: numbers.get(item.id) ?? '',
    title: item.title,
    titleField: row.title,
    areTextsUnfolded:
      proceedings.adoption !== null ||
      [row.title, row.background, row.proposal].some((each) => each && !isRecorded(each)),
    href: agendaItemPath(item),
    annex: formatAnnex(item.annex),
    penalty: isDisciplinaryPenaltyItem(item) ? row.penalty : null,
    corrected: !isDecided && awaitingConfirmation.includes(item.sourceId ?? '') ? row.corrected : null,
    // Turn off the search box in the drop-downs for recusal grounds. It is not needed, and one box for every member at
    // every agenda item would slow the page.
    away: away.map((each) => ({...each, searchable: false})),
    challenges: challenges.map((each) => ({
      ...each,
      challenged: each.challenged && {...each.challenged, searchable: false},
      challengeGround: each.challengeGround && {...each.challengeGround, searchable: false},
    })),
    hasChallenge,
    isTiedOrLost: [row.casting, row.instead].some(hasValueOrError),
    isUnfolded: hasRareOutcome || isOutOfOrder || hasChallenge || [...away, row.presider].some(hasValueOrError),
    unchangedTexts: longTextFieldNames
      .flatMap((name) => (isRecorded(row[name]) ? field.rowField(name, item.id) : []))
      .join(' '),
  }
}

/**
 * Returns the item number or member name to which a field belongs. Lists of errors and conflicts add it, because every
 * row has the same labels.
 */
export function proceedingsRowLabel({editable, numbers, seats}: Proceedings, fieldName: string): string | undefined {
  const item = editable.find(({id}) => fieldName.includes(id))
  if (item) return numbers.get(item.id)
  return fieldName.includes('attendance') ? undefined : seats.find(({id}) => fieldName.includes(id))?.name
}

function buildErrorSummary(proceedings: Proceedings, form: FormModel, problems: readonly Problem[]) {
  if (problems.length === 0 || !form.summary) return form.summary
  const items = form.summary.items.map(({href, text}) => ({
    href,
    text: [proceedingsRowLabel(proceedings, href ?? ''), text].filter(Boolean).join(' '),
  }))
  return {...form.summary, items}
}

const buildAdoptionNotice = ({meeting: {number, year, heldOn: day}, text}: PendingAdoption, t: Translate) =>
  callout('info', t('proceedings.adoption.resolved', {number, year, day}), text ?? '')

type ProceedingsFormState = {
  form: FormModel
  problems: readonly Problem[]
  values: ProceedingsFormValues
  hasDraft: boolean
}

export function proceedingsPage(
  proceedings: Proceedings,
  {form, problems, values, hasDraft}: ProceedingsFormState,
  t: Translate,
) {
  const {row, seats, editable, withheld, isSecretary, adoption} = proceedings
  const path = proceedingsPath(row.id)
  const withheldNumbers = withheld.map(({number}) => number).join(', ')
  return {
    form: {...form, summary: buildErrorSummary(proceedings, form, problems)},
    baseline: form.baseline,
    isSecretary,
    opening: form.fields.opening ?? null,
    closing: form.fields.closing ?? null,
    checkedBy: form.fields.checkedBy ?? null,
    needsReason: 'reason' in form.fields && !adoption,
    isAdopted: adoption !== null,
    answers: (adoption?.remarks ?? []).map(({id}) => ({
      ...pickRowFields(form, id, ['answer']).answer,
      optional: false,
    })),
    members: isSecretary ? seats.map((seat) => buildMemberRow(proceedings, {form, values}, seat, t)) : [],
    items: editable.map((item) => buildItemRow(proceedings, {form, values}, item, t)),
    notices: [
      ...(adoption ? [buildAdoptionNotice(adoption, t)] : []),
      ...(row.state === 'open' ? [callout('attention', null, t('proceedings.endsMeeting'))] : []),
      ...(isSecretary && withheldNumbers
        ? [callout('info', null, t('proceedings.withheld', {numbers: withheldNumbers}))]
        : []),
    ],
    draft: {save: `${path}/draft`, discard: hasDraft ? `${path}/draft/discard` : null},
    addItem: isSecretary ? `${meetingPath(row.id)}/items/new?part=5&from=proceedings` : null,
  }
}
