// The record of processing activities (Personal Data Protection Act, s.39): Mukda's built-in activities as completed by
// the office, and activities outside Mukda.
import type {Translate} from '#core'
import type {GeneratedReportBlock} from '#services/live-pages'
import type {PrivacyRecordColumns} from '../privacy.ts'
import {builtInActivityCodes} from './activity.tables.ts'

export const lawfulBases = ['public-task', 'legal-duty', 'contract', 'consent', 'other'] as const

export type ProcessingActivityTable = PrivacyRecordColumns & {
  /**
   * Identifies one of Mukda's own activities that process personal data. For these, Mukda supplies the description of
   * whose data and which data are held. Null for processing that the office does outside Mukda.
   */
  code: string | null
  name: string
  whom: string | null
  held: string | null
  purpose: string
  basis: (typeof lawfulBases)[number]
  law: string | null
  recipients: string
  keeping: string
  safeguards: string | null
  ended: number
}

declare module '#core' {
  interface Database {
    processingActivity: ProcessingActivityTable
  }
}

/**
 * A processing activity. `key` is the code of a built-in activity, or otherwise the row's id. `row` is undefined until
 * the office has completed a built-in activity.
 */
export type ProcessingActivity = {
  key: string
  isOwn: boolean
  name: string
  whom: string
  held: string
  row: ProcessingActivityTable | undefined
}

export const listProcessingActivities = (
  rows: readonly ProcessingActivityTable[],
  t: Translate,
): ProcessingActivity[] => [
  ...builtInActivityCodes.map((code) => {
    const textOf = (part: string) => t(`processing.own.${code}.${part}`)
    const row = rows.find((each) => each.code === code)
    return {key: code, isOwn: true, name: textOf('name'), whom: textOf('whom'), held: textOf('held'), row}
  }),
  ...rows
    .filter(({code}) => code === null)
    .map((row) => ({key: row.id, isOwn: false, name: row.name, whom: row.whom ?? '', held: row.held ?? '', row})),
]

export function describeProcessingActivity(
  {isOwn, whom, held, row}: ProcessingActivity,
  t: Translate,
): {label: string; value: string | null}[] {
  const values = {
    whom,
    held,
    purpose: row?.purpose,
    basis: row && [t(`processing.basis.${row.basis}`), row.law].filter(Boolean).join(' '),
    recipients: row?.recipients,
    keeping: row?.keeping,
    safeguards: [isOwn && t('processing.ownSafeguards'), row?.safeguards].filter(Boolean).join(' '),
  }
  return Object.entries(values).map(([name, value]) => ({label: t(`processing.field.${name}`), value: value || null}))
}

export const buildProcessingRecordBlocks = (
  activities: readonly ProcessingActivity[],
  t: Translate,
): GeneratedReportBlock[] => [
  {text: t('processing.rights')},
  ...activities
    .filter(({row}) => !row?.ended)
    .map((activity, at) => ({
      heading: `${at + 1}. ${activity.name}`,
      table: {
        head: [t('privacy.what'), t('privacy.said')],
        rows: describeProcessingActivity(activity, t).map(({label, value}) => [label, value ?? t('processing.open')]),
      },
    })),
]
