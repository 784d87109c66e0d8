import type {Translate} from '#core'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import {auditorsPath, dutyKinds} from './auditor.ts'

export type Place = {
  /** Where the form is sent, where 'cancel' leads, and the present values. */
  action: string
  back: string
  whose: string | null
  version?: number
}

function ownForm(key: string, fields: FieldDefinition[], place: Place, formState: FormState, t: Translate) {
  const {whose, ...where} = place
  const above = [
    {label: t('audit.auditors.title'), href: auditorsPath},
    ...(whose === null ? [] : [{label: whose, href: place.back}]),
  ]
  const labels = {title: t(`${key}.title`), lead: t(`${key}.lead`), verb: t(`${key}.submit`)}
  return formPage({...labels, above, ...where}, fields, formState, t)
}

export const dutyForm = (agencies: Option[]) => (place: Place, formState: FormState, t: Translate) =>
  ownForm(
    'audit.dutyForm',
    [
      {
        name: 'kind',
        kind: 'radios',
        label: 'audit.duty.kind',
        options: dutyKinds.map((value) => ({value, label: t(`audit.duty.${value}`)})),
      },
      {name: 'what', kind: 'text', label: 'audit.duty.what', help: 'audit.duty.whatHelp', max: 255},
      {
        name: 'agencyId',
        kind: 'select',
        label: 'audit.duty.agencyId',
        help: 'audit.duty.agencyHelp',
        optional: true,
        options: agencies,
      },
      {name: 'fromDay', kind: 'date', label: 'audit.duty.fromDay'},
      {name: 'toDay', kind: 'date', label: 'audit.duty.toDay', help: 'audit.duty.toDayHelp', optional: true},
    ],
    place,
    formState,
    t,
  )

export const dutyEndForm = (place: Place, formState: FormState, t: Translate) =>
  ownForm('audit.dutyEnd', [{name: 'toDay', kind: 'date', label: 'audit.duty.lastDay'}], place, formState, t)

export const trainingForm = (place: Place, formState: FormState, t: Translate) =>
  ownForm(
    'audit.trainingForm',
    [
      {name: 'topic', kind: 'text', label: 'audit.training.topic', max: 255},
      {name: 'heldOn', kind: 'date', label: 'audit.training.heldOn', help: 'audit.training.heldOnHelp'},
      {name: 'hours', kind: 'number', label: 'audit.training.hoursField', help: 'audit.training.hoursHelp'},
    ],
    place,
    formState,
    t,
  )

export const confirmationForm = (place: Place, formState: FormState, t: Translate) =>
  ownForm(
    'audit.confirmation',
    [
      {
        name: 'limits',
        kind: 'textarea',
        label: 'audit.unit.limits',
        help: 'audit.unit.limitsHelp',
        optional: true,
        max: 2000,
      },
    ],
    place,
    formState,
    t,
  )
