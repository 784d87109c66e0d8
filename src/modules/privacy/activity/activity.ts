// The record of processing activities (Personal Data Protection Act, s.39): Mukda's built-in activities as completed by
// the office, and activities outside Mukda.
import type {Translate} from '#core'
import type {Block} from '#services/live-pages'
import type {Recorded} from '../privacy.ts'
import {ownCodes} from './activity.tables.ts'

export const bases = ['public-task', 'legal-duty', 'contract', 'consent', 'other'] as const

export type ActivityTable = Recorded & {
  /**
   * The code of a built-in activity, whose data subjects and data Mukda describes itself. Null for an activity outside
   * Mukda.
   */
  code: string | null
  name: string
  whom: string | null
  held: string | null
  purpose: string
  basis: (typeof bases)[number]
  law: string | null
  recipients: string
  keeping: string
  safeguards: string | null
  ended: number
}

declare module '#core' {
  interface Database {
    processingActivity: ActivityTable
  }
}

/**
 * A processing activity. `key` is the code of a built-in activity, or otherwise the row's id. `row` is undefined until
 * the office has completed a built-in activity.
 */
export type Activity = {
  key: string
  isOwn: boolean
  name: string
  whom: string
  held: string
  row: ActivityTable | undefined
}

export const activitiesOf = (rows: readonly ActivityTable[], t: Translate): Activity[] => [
  ...ownCodes.map((code) => {
    const textOf = (part: string) => t(`processing.own.${code}.${part}`)
    const row = rows.find((each) => each.code === code)
    return {key: code, isOwn: true, name: textOf('name'), whom: textOf('whom'), held: textOf('held'), row}
  }),
  ...rows
    .filter(({code}) => code === null)
    .map((row) => ({key: row.id, isOwn: false, name: row.name, whom: row.whom ?? '', held: row.held ?? '', row})),
]

export function factsOf({isOwn, whom, held, row}: Activity, t: Translate): {label: string; value: string | null}[] {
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

export const recordBlocks = (activities: readonly Activity[], t: Translate): Block[] => [
  {text: t('processing.rights')},
  ...activities
    .filter(({row}) => !row?.ended)
    .map((activity, at) => ({
      heading: `${at + 1}. ${activity.name}`,
      table: {
        head: [t('privacy.what'), t('privacy.said')],
        rows: factsOf(activity, t).map(({label, value}) => [label, value ?? t('processing.open')]),
      },
    })),
]
