// The fields of the form on which a meeting's proceedings are recorded.

import type {Translate} from '#core'
import {pluckIds} from '#lib'
import {field, type Input, type Option} from '#web'
import {checkboxFlag, multipleChoiceSchema, optionalChoice, optionalText} from '#web/fields'
import {agendaItemFields} from '../agenda/agenda-item.fields.ts'
import {meetingFields, noReasonGiven} from '../meeting/meeting.fields.ts'
import {clockTimeSchema, optionalClockTimeSchema} from '../meeting/meeting.ts'
import {buildMemberSelectOptions} from '../meeting/meeting-reading.ts'
import {recusalGrounds} from '../meeting/procedure.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {minutesFields} from '../minutes/minutes.actions.ts'
import {
  alternativeDecisionField,
  buildRemarkAnswerFields,
  voteCountFields,
  voteFields,
} from '../resolution/resolution.fields.ts'
import {buildRecusalChallengeBallotRows} from './challenges.ts'
import type {Proceedings} from './proceedings.store.ts'
import {attendanceKinds, itemOutcomes} from './proceedings.ts'

const label = (name: string) => `proceedings.field.${name}`
const help = (name: string) => `proceedings.help.${name}`
const hourWidget = (name: string) => ({kind: 'text', label: label(name), width: 'short', max: 20}) as const

/** Builds the field that selects who presided, from the voting members. */
const presiderField = (members: readonly Seat[], name: string) =>
  field.custom(
    {
      kind: 'select',
      label: label(name),
      blank: label(`${name}Usual`),
      optional: true,
      options: buildMemberSelectOptions(members),
    },
    optionalChoice(pluckIds(members)),
  )

const voterField = (members: readonly Seat[], name: string) =>
  field.custom(
    {kind: 'checkboxes', label: label(name), options: buildMemberSelectOptions(members)},
    multipleChoiceSchema(pluckIds(members)),
  )

const meetingPart = (members: readonly Seat[]) => ({
  opened: field.custom(hourWidget('opened'), clockTimeSchema),
  ended: field.custom(hourWidget('ended'), clockTimeSchema),
  place: field.text(240, {label: 'meeting.field.place', neededWhen: 'meeting.field.placeNeeded', optional: true}),
  electronic: field.checkbox({label: 'meeting.field.electronic'}),
  controls: field.custom(
    {...meetingFields.controls.widget, label: 'meeting.field.controls'},
    meetingFields.controls.schema,
  ),
  presider: presiderField(members, 'presider'),
  guests: withLabel(minutesFields.guests, 'minutes.field.guests'),
  takenBy: withLabel(minutesFields.takenBy, 'minutes.field.takenBy'),
})

/** Builds the field that selects the first or the last item at which a member was present. */
const attendedItemField = (items: Option[], name: string) =>
  field.custom(
    {kind: 'select', label: label(name), blank: label('everyItem'), optional: true, options: items},
    optionalChoice(items.map(({value}) => value)),
  )

const memberPart = (name: string, items: Option[]) => ({
  attendance: field.radios(attendanceKinds, 'proceedings.attendance', {label: label('member'), values: {name}}),
  absence: field.text(2000, {
    label: label('absence'),
    neededWhen: help('absence'),
    optional: true,
    suggestions: [noReasonGiven],
  }),
  substitute: field.text(240, {label: 'meeting.field.substitute', optional: true}),
  arrived: field.custom({...hourWidget('arrived'), optional: true}, optionalClockTimeSchema),
  left: field.custom({...hourWidget('left'), optional: true}, optionalClockTimeSchema),
  firstItem: attendedItemField(items, 'firstItem'),
  lastItem: attendedItemField(items, 'lastItem'),
})

const countedMethods = ['show', 'by-name', 'secret'] as const

const itemPart = (members: readonly Seat[]) => ({
  outcome: field.radios(itemOutcomes, 'proceedings.outcome', {label: label('outcome')}),
  discussion: field.prose(60_000, {label: 'room.notes', optional: true, rows: 3}),
  text: field.custom(
    {kind: 'textarea', label: label('text'), help: help('text'), max: 20_000, rows: 3},
    optionalText(20_000),
  ),
  penalty: field.custom({...voteFields.penalty.widget, label: 'resolution.field.penalty'}, voteFields.penalty.schema),
  corrected: field.checkbox({label: 'resolution.field.corrected', help: 'resolution.field.correctedHelp'}),
  way: field.custom(
    {...field.radios(countedMethods, 'resolution.way').widget, label: 'resolution.field.way'},
    optionalChoice(countedMethods),
  ),
  for: voteCountFields.for,
  against: voteCountFields.against,
  abstained: voteCountFields.abstained,
  opponents: voterField(members, 'opponents'),
  abstainers: voterField(members, 'abstainers'),
  casting: field.custom(
    {...voteCountFields.casting.widget, label: 'resolution.field.casting'},
    voteCountFields.casting.schema,
  ),
  instead: field.custom(
    {...alternativeDecisionField.widget, label: 'resolution.field.instead'},
    alternativeDecisionField.schema,
  ),
  order: field.integer(1, 999, {label: 'agenda.field.orderTaken', help: help('order'), optional: true}),
  presider: presiderField(members, 'itemPresider'),
})

/**
 * The reasons why a member who attended the meeting did not take part in an agenda item. `out` means that they had left
 * the room. The other values are grounds for recusal.
 */
const reasonsAway = ['out', ...recusalGrounds] as const

const awayPart = (name: string) => ({
  away: field.custom(
    {
      kind: 'select',
      label: label('member'),
      values: {name},
      blank: 'proceedings.away.none',
      options: (t: Translate) =>
        reasonsAway.map((value) => ({
          value,
          label:
            value === 'out'
              ? t('proceedings.away.out')
              : t('proceedings.away.recused', {ground: t(`meeting.ground.${value}`)}),
        })),
    },
    optionalChoice(reasonsAway),
  ),
})

const challengePart = (members: readonly Seat[]) => ({
  challenged: field.custom(
    {
      kind: 'select',
      label: label('challenged'),
      blank: label('challengedNone'),
      optional: true,
      options: buildMemberSelectOptions(members),
    },
    optionalChoice(pluckIds(members)),
  ),
  challengeGround: field.select(recusalGrounds, 'meeting.ground', {label: label('challengeGround'), optional: true}),
  keepVotesFor: field.integer(0, 200, {label: 'room.recuse.keepVotesFor', help: help('keepVotesFor'), optional: true}),
})

/** Takes a field from another form, with the label that it has there. */
const withLabel = <F extends {widget: object}>(each: F, label: string): F => ({
  ...each,
  widget: {...each.widget, label},
})

const itemTextPart = {
  title: withLabel(agendaItemFields.title, 'agenda.field.title'),
  background: withLabel(agendaItemFields.background, 'agenda.field.background'),
  proposal: withLabel(agendaItemFields.proposal, 'agenda.field.proposal'),
}

const minutesTextPart = {
  opening: withLabel(minutesFields.opening, 'minutes.field.opening'),
  closing: withLabel(minutesFields.closing, 'minutes.field.closing'),
  checkedBy: withLabel(minutesFields.checkedBy, 'minutes.field.checkedBy'),
}

export const itemAbsenceKey = (itemId: string, memberId: string): string => `${itemId}-${memberId}`

/**
 * Builds the form's rows for the given seats and items. A chair who records only individual items gets no rows for the
 * meeting or its attendance. Once there are minutes, the form has all their other texts too, because it can lock them.
 */
function buildFormRows({
  seats,
  editable,
  isSecretary,
  recusals,
  numbers,
  minutes,
}: Pick<Proceedings, 'minutes' | 'seats' | 'editable' | 'isSecretary' | 'recusals' | 'numbers'>) {
  const items = editable.map(({id, title}) => ({value: id, label: `${numbers.get(id) ?? ''} ${title}`}))
  const members = seats.filter(({counts}) => counts)
  const nameOf = (key: string) => seats.find(({id}) => key.endsWith(id))?.name ?? ''
  const itemFields = itemPart(members)
  const challengeFields = challengePart(members)
  return {
    meeting: field.rows({
      keys: isSecretary ? ['meeting'] : [],
      nameOf: (name) => name,
      fieldsOf: () => meetingPart(members),
    }),
    members: field.rows({keys: isSecretary ? pluckIds(seats) : [], fieldsOf: (key) => memberPart(nameOf(key), items)}),
    items: field.rows({keys: pluckIds(editable), fieldsOf: () => itemFields}),
    itemTexts: field.rows({keys: minutes ? pluckIds(editable) : [], fieldsOf: () => itemTextPart}),
    minutesTexts: field.rows({
      keys: minutes && isSecretary ? ['minutes'] : [],
      nameOf: (name) => name,
      fieldsOf: () => minutesTextPart,
    }),
    away: field.rows({
      keys: editable.flatMap((item) => members.map(({id}) => itemAbsenceKey(item.id, id))),
      fieldsOf: (key) => awayPart(nameOf(key)),
    }),
    challenges: field.rows({
      keys: editable.flatMap(({id}) => buildRecusalChallengeBallotRows({recusals}, id).map(({key}) => key)),
      fieldsOf: () => challengeFields,
    }),
  }
}

const reason = field.textarea(2000, {label: 'correction.reason', help: help('reason'), rows: 2})
const optionalReason = field.textarea(2000, {label: 'correction.reason', optional: true})

export const proceedingsFields = {
  ...buildFormRows({seats: [], editable: [], isSecretary: false, recusals: [], numbers: new Map(), minutes: undefined}),
  reason: field.asRemovableField(reason),
  answers: buildRemarkAnswerFields([]),
  /** Sent by the button that also confirms adopted minutes. */
  confirmsMinutes: field.hidden(checkboxFlag()),
}

export type ProceedingsInput = Input<typeof proceedingsFields>
export type ProceedingsMeetingInput = ProceedingsInput['meeting'][number]
export type ProceedingsAttendanceInput = ProceedingsInput['members'][number]
export type ProceedingsItemInput = ProceedingsInput['items'][number]

/**
 * Builds the fields of the proceedings form for one meeting. A reason for the correction is required once the minutes
 * were sent to the members, unless the meeting that adopted them is the reason.
 */
export const buildProceedingsFields = (proceedings: Proceedings) => ({
  ...buildFormRows(proceedings),
  reason: proceedings.adoption ? optionalReason : proceedings.minutes?.state === 'sent' ? reason : null,
  answers: buildRemarkAnswerFields(proceedings.adoption?.remarks ?? []),
})
