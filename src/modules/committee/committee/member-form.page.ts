// The forms for giving somebody a seat: first the capacity and the person, then the details this requires.

import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formModel, formPage, type Option} from '#web'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {committeePath} from './committee.ts'
import {type FormReader, placeOf, seatChangePlace} from './committee-form.page.ts'
import type {KindVersion} from './committee-kind.ts'
import {type MemberFormQuery, ways} from './member-form.ts'

const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `committee.${name}`,
  ...more,
})

type Choosing = {committee: CommitteeTable; kind: KindVersion; capacity: string | null; replacesId: string}

/** Asks for the capacity and the person: an official, whoever holds a post, or somebody from outside. */
export function chooseForm({committee, kind, capacity, replacesId}: Choosing, reader: FormReader) {
  const {t} = reader
  const {title, above, back, lead} = placeOf('member', committee, reader)
  const fields = [
    field('capacity', 'radios', {
      label: 'committee.capacityTitle',
      options: kind.seats.map((seat) => ({value: seat.capacity, label: t(`committee.capacity.${seat.capacity}`)})),
    }),
    field('way', 'radios', {
      label: 'committee.wayTitle',
      options: ways.map((way) => ({value: way, label: t(`committee.way.${way}`), help: t(`committee.wayHelp.${way}`)})),
    }),
  ]
  return {
    title,
    crumbs: [...above, {label: title, href: null}],
    lead,
    action: `${back}/members/new`,
    back,
    verb: t('committee.form.member.next'),
    keep: [{name: 'replacesId', value: replacesId}],
    form: formModel(
      {fields, submission: null},
      {capacity: capacity ?? kind.seats[0]?.capacity, way: 'official'},
      [],
      t,
    ),
  }
}

/** Fields that only some capacities have. `ministries`: those in the personnel register. */
function capacityFields({way, capacity}: MemberFormQuery, kind: KindVersion, {t}: FormReader): FieldDefinition[] {
  const experts = capacity === 'expert' && kind.expertFields.length > 0
  return [
    ...(experts
      ? [
          field('fields', 'checkboxes', {
            help: 'committee.fieldsHelp',
            options: kind.expertFields.map((value) => ({value, label: t(`committee.field.${value}`)})),
          }),
          field('otherCommittees', 'number', {help: 'committee.otherCommitteesHelp'}),
        ]
      : []),
    ...(capacity === 'elected'
      ? [
          field('ministry', 'text', {
            max: 255,
            ...(way === 'person' ? {} : {optional: true, help: 'committee.ministryHelp'}),
          }),
        ]
      : []),
    ...(capacity === 'local-council'
      ? [
          field('localExecutive', 'radios', {
            help: 'committee.localExecutiveHelp',
            options: ['yes', 'no'].map((value) => ({value, label: t(`layout.${value}`)})),
          }),
        ]
      : []),
  ]
}

const personFields = ({capacity}: MemberFormQuery): FieldDefinition[] => [
  field('name', 'text', {label: 'committee.personName', max: 255}),
  field('post', 'text', {help: 'committee.postHelp', optional: true, max: 255}),
  ...(capacity === 'chair' ? [field('inspector', 'checkbox', {optional: true})] : []),
  field('accountName', 'text', {help: 'committee.accountNameHelp', optional: true, max: 40}),
]

const termFields: FieldDefinition[] = [
  field('letter', 'text', {help: 'committee.letterHelp', optional: true, max: 255}),
  field('fromDay', 'date'),
  field('toDay', 'date', {help: 'committee.toDayHelp', optional: true}),
]

export type MemberForm = {
  committee: CommitteeTable
  kind: KindVersion
  asked: MemberFormQuery
  q: string
  /** Officials or posts that match the search. */
  found: readonly Option[]
  /** Former members whom the new one may succeed. */
  before: readonly CommitteeMemberTable[]
  replacesId: string
}

export function memberForm(
  {committee, kind, asked: params, q, found, before, replacesId}: MemberForm,
  formState: FormState,
  reader: FormReader,
) {
  const {t} = reader
  const {way, capacity} = params
  const place = placeOf('member', committee, reader, 'members')
  const who = way === 'official' ? 'officialId' : 'positionId'
  const fields = [
    ...(way === 'person' ? personFields(params) : [field(who, 'select', {options: found})]),
    ...capacityFields(params, kind, reader),
    ...(before.length > 0
      ? [
          field('replacesId', 'select', {
            help: 'committee.replacesHelp',
            optional: true,
            options: before.map(({id, name}) => ({value: id, label: name})),
          }),
        ]
      : []),
    ...termFields,
  ]
  const hidden = [
    {name: 'way', value: way},
    {name: 'capacity', value: capacity},
    {name: 'q', value: q},
  ]
  const lead = t('committee.form.member.as', {capacity: t(`committee.capacity.${capacity}`)})
  const only: Record<string, string> = found.length === 1 ? {[who]: found[0]?.value ?? '', replacesId} : {replacesId}
  const label = t(`committee.seek.${way === 'post' ? 'post' : 'official'}`)
  return {
    ...formPage({...place, lead, hidden}, fields, formState, t, only),
    search:
      way === 'person'
        ? null
        : {
            action: `${committeePath(committee.id)}/members/new`,
            q,
            label,
            placeholder: label,
            keep: [...hidden.slice(0, 2), {name: 'replacesId', value: replacesId}],
          },
  }
}

type Changed = {
  committee: CommitteeTable
  kind: KindVersion
  asked: MemberFormQuery
  seat: CommitteeMemberTable
  account: string | null
}

export function memberChangeForm(
  {committee, kind, asked: params, seat, account}: Changed,
  formState: FormState,
  reader: FormReader,
) {
  const fields = [
    ...(params.way === 'person' ? personFields(params) : []),
    ...capacityFields(params, kind, reader),
    ...termFields,
  ]
  const written = (day: string | null) => (day ? formatDay(day, reader.lang, 'numeric') : '')
  const values = {
    name: seat.name,
    post: seat.post ?? '',
    inspector: seat.office === 'inspector' ? 'yes' : '',
    accountName: account ?? '',
    fields: seat.fields === null ? [] : (JSON.parse(seat.fields) as string[]),
    otherCommittees: seat.otherCommittees === null ? '' : String(seat.otherCommittees),
    ministry: seat.ministry ?? '',
    localExecutive: seat.localExecutive === null ? '' : seat.localExecutive === 1 ? 'yes' : 'no',
    letter: seat.letter ?? '',
    fromDay: written(seat.fromDay),
    toDay: written(seat.toDay),
  }
  return formPage(seatChangePlace(committee, seat, reader), fields, formState, reader.t, values)
}
