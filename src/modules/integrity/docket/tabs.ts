import {type Ability, canSome, type Translate} from '#core'
import {
  canSeeInternalComplaintStatistics,
  canSeePublicComplaintStatistics,
  statisticsPath,
} from '../statistics/statistics.ts'
import {canAccessSomeDocket} from './access.store.ts'
import {complaintsPath, disciplinaryCasesPath, docketSubject} from './docket.ts'

export const canEnterComplaint = (ability: Ability): boolean => canSome(ability, 'enter', docketSubject)

/**
 * Whether the user may open the docket lists. This depends only on roles and assignments, never on whether any dockets
 * exist.
 */
export const canListDockets = (ability: Ability): boolean => canEnterComplaint(ability) || canAccessSomeDocket(ability)

const tabs = [
  {label: 'docket.complaints', href: complaintsPath, shows: canListDockets},
  {label: 'docket.cases', href: disciplinaryCasesPath, shows: canListDockets},
  {label: 'dockets.clocks', href: '/integrity/clocks', shows: canListDockets},
  {
    label: 'dockets.statistics',
    href: statisticsPath,
    shows: (ability: Ability) => canSeeInternalComplaintStatistics(ability) || canSeePublicComplaintStatistics(ability),
  },
]

/** Builds the tabs for the docket lists, deadlines and statistics. `current` is the path of the active tab. */
export const docketTabs = (ability: Ability, current: string, t: Translate) => ({
  tabsLabel: t('docket.matter'),
  tabs: tabs
    .filter(({shows}) => shows(ability))
    .map(({label, href}) => ({label: t(label), href, current: href === current})),
})
