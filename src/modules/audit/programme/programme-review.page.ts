import {z} from 'zod'
import type {Translate} from '#core'
import {cleanText} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {choices, optionalText, requiredText} from '#web/fields'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import {programmePath} from './procedure.ts'
import {programmeCrumbs} from './procedure-form.page.ts'
import {contentOf} from './programme.ts'
import {checklist, programmeSignOffs} from './programme-review.ts'
import type {ReviewWay} from './review-way.ts'

/** Identifies the version of the programme that the form was shown with. */
const content = z
  .string()
  .nullish()
  .transform((text) => cleanText(text ?? ''))

export const reviewForm = z.object({note: optionalText(2000), checks: choices(checklist), content})
export const returnForm = z.object({note: requiredText(2000), content})

type Of = {engagement: EngagementRow; way: ReviewWay; content: string; edition: number; count: number; risks: number}

/** The form for a reviewer's signature, in the way that is open to him. */
export function reviewPage({engagement, way, content, edition, count, risks}: Of, formState: FormState, t: Translate) {
  const back = programmePath(engagement.id)
  const checks: FieldDefinition = {
    name: 'checks',
    kind: 'checkboxes',
    label: 'programme.field.checks',
    options: checklist.map((value) => ({value, label: t(`programme.check.${value}`)})),
  }
  const note: FieldDefinition = {
    name: 'note',
    kind: 'textarea',
    label: 'programme.field.note',
    optional: true,
    max: 2000,
  }
  return formPage(
    {
      title: t('programme.form.review.title'),
      lead: [
        t(`programme.form.review.lead.${way}`, {title: engagement.title, edition, count}),
        ...(risks > 0 ? [t('matrix.signedWith', {count: risks})] : []),
      ].join(' '),
      verb: t('programme.form.review.submit'),
      above: programmeCrumbs(engagement, t),
      action: `${back}/review`,
      back,
      hidden: [{name: 'content', value: content}],
    },
    way === 'second-look' ? [checks, note] : [note],
    formState,
    t,
  )
}

/** The form for returning a programme, with the reason. */
export function returnPage(
  {engagement, content, edition}: Omit<Of, 'way' | 'count' | 'risks'>,
  formState: FormState,
  t: Translate,
) {
  const back = programmePath(engagement.id)
  return formPage(
    {
      title: t('programme.form.return.title'),
      lead: t('programme.form.return.lead', {title: engagement.title, edition}),
      verb: t('programme.form.return.submit'),
      above: programmeCrumbs(engagement, t),
      action: `${back}/return`,
      back,
      hidden: [{name: 'content', value: content}],
    },
    [
      {
        name: 'note',
        kind: 'textarea',
        label: 'programme.field.returnNote',
        help: 'programme.field.returnHelp',
        max: 2000,
      },
    ],
    formState,
    t,
  )
}

/** The latest first, each marked as valid or not for the present text. */
export function signaturesOf(file: EngagementFile, t: Translate) {
  const content = contentOf(file)
  return programmeSignOffs(file)
    .map((each) => ({
      role: t(`programme.signature.${each.role}`),
      name: each.name,
      way: each.role === 'preparer' ? null : t(`reviewWay.way.${each.way}`),
      signedOn: each.signedOn,
      edition: each.signedVersion,
      note: each.note,
      checks: ((JSON.parse(each.checklist ?? '[]') ?? []) as string[]).map((item) => t(`programme.check.${item}`)),
      holds: each.content === content,
    }))
    .reverse()
}
