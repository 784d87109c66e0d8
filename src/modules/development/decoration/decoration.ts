// A nomination for a royal decoration, tracked from the year's list to its announcement in the Royal Gazette.
import {canSome, entity} from '#core'
import type {Day} from '#thai'
import type {NavEntry} from '#web'

declare module '#core' {
  interface Permissions {
    DecorationProposal: 'read' | 'edit'
  }
}

declare module '#core' {
  interface Database {
    decorationProposal: DecorationProposal
  }
}

export const decorationProposalStates = ['proposed', 'sent', 'announced', 'dropped'] as const

/**
 * The category of a royal decoration: an order of honour or the service medal. An official may be nominated for one of
 * each per year.
 */
export type DecorationCategory = 'order' | 'medal'

/**
 * A nomination for a decoration. `year` is a Buddhist calendar year. `ground` is HR's reason for departing from the
 * eligibility table.
 */
export type DecorationProposal = {
  id: string
  unitId: string
  officialId: string
  year: number
  family: DecorationCategory
  decoration: string
  state: (typeof decorationProposalStates)[number]
  ground: string | null
  letter: string | null
  sentOn: Day | null
  gazette: string | null
  grantedOn: Day | null
  whyDropped: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

export const decorationsPath = '/duties/decorations'
export const awardedDecorationsPath = `${decorationsPath}/awarded`

export const decorationProposals = entity('decorationProposal', {
  subject: 'DecorationProposal',
  event: 'development.decoration',
  name: 'decoration',
  known: ['officialId'],
  page: {
    label: 'decoration.one',
    messages: 'decoration',
    // The eligibility reasons mention salary and penalties, so only roles that maintain full personnel files may read
    // them.
    abilities({allow, has, units}) {
      const hr = ['hr-head', 'hr-officer'] as const
      if (has(...hr)) allow(['read', 'edit'], 'DecorationProposal', {unitId: {$in: units(...hr)}})
      if (has(...hr)) allow('read', 'Reading', {type: 'development.decoration.exported'})
      if (has('agency-hr-clerk')) allow('read', 'DecorationProposal', {unitId: {$in: units('agency-hr-clerk')}})
    },
  },
})

export const decorationsNav: NavEntry = {
  label: 'decoration.title',
  href: decorationsPath,
  group: 'people',
  order: 6,
  shows: (ability) => canSome(ability, 'read', 'DecorationProposal'),
}
