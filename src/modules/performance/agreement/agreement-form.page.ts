// The forms on which one agreement is changed, sent to be signed or cancelled.

import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {frameworkOf, possiblePeriods, scales} from '../framework/framework.ts'
import type {Draft} from '../indicator/draft.actions.ts'
import type {PageReader} from '../reader.ts'
import type {NamedAgreement} from './agreement.store.ts'
import {agreementPath, agreementsPath, periodsOf} from './agreement.ts'

export const field = (
  name: string,
  kind: FieldDefinition['kind'],
  more: Partial<FieldDefinition> = {},
): FieldDefinition => ({name, kind, label: `agreement.field.${name}`, ...more})

const scan = field('scan', 'file', {optional: true, accept: acceptedFiles()})

export const shortTitle = ({officialId, makerName, unitName, fiscalYear}: NamedAgreement, t: Translate): string =>
  t('agreement.title', {name: officialId === null ? unitName : makerName, year: fiscalYear})

export const crumbsTo = (row: NamedAgreement, t: Translate) => [
  {label: t('agreement.many'), href: `${agreementsPath}?year=${row.fiscalYear}`},
  {label: shortTitle(row, t), href: agreementPath(row.id)},
]

/** The frame of a form about an agreement; its texts are the messages under `agreement.<form>`. */
export function placeOf(row: NamedAgreement, form: string, action: string, {t}: PageReader) {
  const back = agreementPath(row.id)
  return {
    title: t(`agreement.${form}.title`),
    lead: t(`agreement.${form}.lead`),
    verb: t(`agreement.${form}.submit`),
    above: crumbsTo(row, t),
    action: `${back}/${action}`,
    back,
  }
}

/** A change asks for the scale and periods only, because the parties stay the same. */
export function termsPage(row: NamedAgreement, {change}: Draft, formState: FormState, reader: PageReader) {
  const {t} = reader
  const outside = frameworkOf(row.framework, row.fiscalYear).receiver.side === 'outside'
  const parties = [
    field('makerName', 'text', {max: 255}),
    field('makerPost', 'text', {max: 255}),
    field('receiverName', 'text', {
      max: 255,
      ...(outside ? {optional: true, help: 'agreement.field.outsideHelp'} : {}),
    }),
    field('receiverPost', 'text', {max: 255}),
  ]
  const fields = [
    ...(change ? [] : parties),
    field('scale', 'radios', {
      help: 'agreement.field.scaleHelp',
      options: scales.map((value) => ({value, label: t(`agreement.scale.${value}`)})),
    }),
    field('periods', 'checkboxes', {
      help: 'agreement.field.periodsHelp',
      options: possiblePeriods.map((months) => ({value: String(months), label: t('agreement.months', {months})})),
    }),
  ]
  const {makerName, makerPost, receiverName, receiverPost, scale} = row
  const place = placeOf(row, change ? 'changeTerms' : 'terms', 'terms', reader)
  return formPage({...place, version: (change ?? row).version}, fields, formState, t, {
    makerName,
    makerPost,
    receiverName,
    receiverPost,
    scale,
    periods: periodsOf(row).map(String),
  })
}

/** `penned`: somebody else records that the official signed on paper. */
export function proposalPage(row: NamedAgreement, penned: boolean, formState: FormState, reader: PageReader) {
  const form = penned ? 'penned' : row.officialId === null ? 'proposal' : 'ownProposal'
  const fields = [
    ...(penned ? [field('signedOn', 'date', {help: 'agreement.field.signedOnHelp'}), scan] : []),
    field('note', 'textarea', {optional: true, max: 2000, help: 'agreement.field.noteHelp'}),
  ]
  return formPage({...placeOf(row, form, 'proposal', reader), version: row.version}, fields, formState, reader.t)
}

export function outsidePage(row: NamedAgreement, formState: FormState, reader: PageReader) {
  const fields = [field('receiverName', 'text', {max: 255}), field('signedOn', 'date'), scan]
  const {receiverName, version} = row
  return formPage({...placeOf(row, 'outside', 'signature', reader), version}, fields, formState, reader.t, {
    receiverName,
  })
}

/** The form that begins a change or cancels an agreement; both need a reason. */
export function reasonPage(
  row: NamedAgreement,
  form: 'change' | 'cancellation',
  formState: FormState,
  reader: PageReader,
) {
  const place = {...placeOf(row, form, form, reader), version: row.version}
  const grave = form === 'cancellation' ? {grave: true as const} : {}
  return formPage({...place, ...grave}, [field('reason', 'textarea', {max: 2000})], formState, reader.t)
}
