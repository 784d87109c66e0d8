import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {committeePath, committeesPath} from './committee.ts'
import {committeeKinds, kindName} from './committee-kind.ts'
import type {PageReader} from './committees.page.ts'

export type FormReader = Pick<PageReader, 'lang' | 't'>

const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `committee.${name}`,
  ...more,
})

const headFields = [
  field('name', 'text', {help: 'committee.nameHelp', max: 255}),
  field('establishedOn', 'date', {optional: true}),
  field('letter', 'text', {help: 'committee.letterHelp', optional: true, max: 255}),
]

export const placeOf = (form: string, committee: CommitteeTable, {t}: FormReader, action = form) => {
  const back = committeePath(committee.id)
  return {
    title: t(`committee.form.${form}.title`),
    lead: t(`committee.form.${form}.lead`),
    verb: t(`committee.form.${form}.submit`),
    above: [
      {label: t('committee.many'), href: committeesPath},
      {label: committee.name, href: back},
    ],
    action: `${back}/${action}`,
    back,
  }
}

/** `offices`: those whose committees the reader keeps. */
export function establishmentForm(offices: readonly Option[], formState: FormState, {lang, t}: FormReader) {
  const place = {
    title: t('committee.form.new.title'),
    lead: t('committee.form.new.lead'),
    verb: t('committee.form.new.submit'),
    above: [{label: t('committee.many'), href: committeesPath}],
    action: committeesPath,
    back: committeesPath,
  }
  const fields = [
    field('kind', 'select', {
      help: 'committee.kindHelp',
      options: committeeKinds.map((value) => ({value, label: kindName(value, lang)})),
    }),
    field('unitId', 'select', {help: 'committee.unitHelp', options: offices}),
    ...headFields,
  ]
  return formPage(place, fields, formState, t, offices.length === 1 ? {unitId: offices[0]?.value ?? ''} : {})
}

export function changeForm(committee: CommitteeTable, formState: FormState, reader: FormReader) {
  const {name, establishedOn, letter, version} = committee
  const place = {...placeOf('change', committee, reader), version}
  const day = establishedOn ? formatDay(establishedOn, reader.lang, 'numeric') : ''
  return formPage(place, headFields, formState, reader.t, {name, establishedOn: day, letter: letter ?? ''})
}

const reason = field('reason', 'textarea', {max: 2000})

export function closureForm(committee: CommitteeTable, formState: FormState, reader: FormReader) {
  const place = {...placeOf('closure', committee, reader), version: committee.version, grave: true as const}
  return formPage(place, [field('closedOn', 'date'), reason], formState, reader.t)
}

const ofSeat = (form: string, committee: CommitteeTable, seat: CommitteeMemberTable, reader: FormReader) => {
  const place = placeOf(form, committee, reader, `members/${seat.id}/${form}`)
  return {...place, lead: `${seat.name} · ${place.lead}`, version: seat.version}
}

export function renewalForm(
  committee: CommitteeTable,
  seat: CommitteeMemberTable,
  formState: FormState,
  reader: FormReader,
) {
  const fields = [
    field('fromDay', 'date', {help: 'committee.renewedFromHelp'}),
    field('toDay', 'date', {help: 'committee.toDayHelp', optional: true}),
    field('letter', 'text', {help: 'committee.letterHelp', optional: true, max: 255}),
  ]
  return formPage(ofSeat('renewal', committee, seat, reader), fields, formState, reader.t)
}

export function endForm(
  committee: CommitteeTable,
  seat: CommitteeMemberTable,
  formState: FormState,
  reader: FormReader,
) {
  const fields = [field('lastDay', 'date', {help: 'committee.lastDayHelp'}), reason]
  return formPage({...ofSeat('end', committee, seat, reader), grave: true}, fields, formState, reader.t)
}

export const seatChangePlace = (committee: CommitteeTable, seat: CommitteeMemberTable, reader: FormReader) => {
  const place = placeOf('memberChange', committee, reader, `members/${seat.id}/change`)
  return {...place, lead: `${seat.name} · ${place.lead}`, version: seat.version}
}
