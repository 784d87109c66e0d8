// The three shortcuts above the queue on the Today page: the activities that each role most often starts.
import {type Action, type Caller, canSome, type Role, type Subject, type Translate} from '#core'
import {isFormerOfficial} from '#services/accounts'
import type {Task} from '#services/tasks'

/**
 * A shortcut on the Today page. `href` returns null if the user may not open the target page, for example because its
 * module is switched off.
 */
type Shortcut = {label: string; icon: string; href(caller: Caller, tasks: readonly Task[]): string | null}

const maxShortcuts = 3

function link<S extends Subject>(label: string, icon: string, href: string, action: Action<S>, subject: S): Shortcut {
  return {label, icon, href: ({ability}) => (canSome(ability, action, subject) ? href : null)}
}

function ownFile(label: string, icon: string, page: string): Shortcut {
  return {label, icon, href: ({actor}) => actor.officialId && `/personnel/officials/${actor.officialId}${page}`}
}

const askLeave = link('home.shortcut.leave', 'calendar', '/personnel/leave/new', 'ask', 'OfficialLeave')

const officialShortcuts: Shortcut[] = [
  {...askLeave, href: (caller, tasks) => (isFormerOfficial(caller.ability) ? null : askLeave.href(caller, tasks))},
  ownFile('home.shortcut.certificate', 'file', '/certificates/new'),
  ownFile('home.shortcut.ownFile', 'user', ''),
]

const findOfficial = link('home.shortcut.officials', 'search', '/personnel/officials', 'read', 'Official')
const engagements = link('home.shortcut.engagements', 'briefcase', '/audit/engagements', 'work', 'Engagement')
const findings = link('home.shortcut.findings', 'flag', '/audit/findings', 'inspect', 'Finding')
const schedule = link('home.shortcut.schedule', 'calendar', '/audit/schedule', 'work', 'Engagement')
const agencyAudits = link('home.shortcut.agencyAudits', 'briefcase', '/audits', 'read', 'AuditNotice')
const assignments = link('home.shortcut.assignments', 'gavel', '/assignments', 'answer', 'ResolutionTask')
const allMeetings = link('home.shortcut.meetings', 'calendar', '/meetings', 'read', 'Meeting')
/**
 * The shortcut to the agenda of the user's next meeting. If no meeting has been convened, it links to the list of
 * meetings.
 */
const meetings: Shortcut = {
  ...allMeetings,
  href(caller, tasks) {
    const [next] = tasks.filter(({kind}) => kind === 'meeting').sort((a, b) => `${a.dueOn}`.localeCompare(`${b.dueOn}`))
    const path = /^\/meetings\/\w{26}/.exec(next?.href ?? '')?.[0]
    return path || allMeetings.href(caller, tasks)
  },
}
const resolutions = link('home.shortcut.resolutions', 'gavel', '/resolutions', 'read', 'Resolution')
const referrals = link('home.shortcut.referrals', 'inbox', '/damrongtham/links', 'open', 'Link')
const control = link('home.shortcut.control', 'shield', '/duties/control', 'read', 'ControlAssessment')
const yearlyDuties = link('home.shortcut.duties', 'calendar', '/duties', 'read', 'Duty')

const assessorShortcuts = [
  link('home.shortcut.assessment', 'shield', '/audit/quality', 'read', 'QualityAssessment'),
  link('home.shortcut.sampledEngagements', 'briefcase', '/audit/engagements', 'read', 'Engagement'),
  link('home.shortcut.auditPlans', 'calendar', '/audit/plans', 'read', 'AnnualAuditPlan'),
]
const executiveShortcuts = [
  link('home.shortcut.overview', 'chart', '/overview', 'read', 'Monday'),
  link('home.shortcut.signed', 'pencil', '/decisions/signed', 'decide', 'DecisionStep'),
  findOfficial,
]
const hrShortcuts = [
  findOfficial,
  link('home.shortcut.order', 'plus', '/personnel/orders/new', 'draft', 'Order'),
  link('home.shortcut.paper', 'pencil', '/decisions/paper', 'record', 'OfficialLeave'),
]
const centreShortcuts = [
  link('home.shortcut.matter', 'plus', '/damrongtham/matters/new', 'edit', 'Matter'),
  link('home.shortcut.matters', 'search', '/damrongtham/matters', 'read', 'Matter'),
  referrals,
]

/** Shortcuts that fill the remaining slots for a user without a personnel file, such as the head of another agency. */
const fallbacks = [assignments, control]

/**
 * The shortcuts of each role, in priority order for users with several roles. `officialShortcuts` fill any remaining
 * slots.
 */
const byRole: [Role, Shortcut[]][] = [
  ['governor', executiveShortcuts],
  ['deputy-governor', executiveShortcuts],
  ['head-of-office', executiveShortcuts],
  ['hr-head', hrShortcuts],
  ['hr-officer', hrShortcuts],
  ['agency-hr-clerk', hrShortcuts],
  ['chief-auditor', [engagements, findings, schedule]],
  ['auditor', [engagements, findings, schedule]],
  ['centre-head', centreShortcuts],
  ['centre-officer', centreShortcuts],
  [
    'committee-secretary',
    [link('home.shortcut.meeting', 'plus', '/meetings/new', 'edit', 'Committee'), meetings, resolutions],
  ],
  [
    'front-office',
    [
      link('home.shortcut.paper', 'pencil', '/decisions/paper', 'record', 'DecisionStep'),
      link('home.shortcut.mandate', 'plus', '/mandates/new', 'record', 'Mandate'),
    ],
  ],
  [
    'administrator',
    [
      link('home.shortcut.account', 'plus', '/accounts/new', 'create', 'Account'),
      link('home.shortcut.accounts', 'key', '/accounts', 'create', 'Account'),
      link('home.shortcut.health', 'settings', '/health', 'read', 'Health'),
    ],
  ],
  [
    'privacy-officer',
    [
      link('home.shortcut.dataRequest', 'plus', '/duties/privacy/requests/new', 'record', 'DataRequest'),
      link('home.shortcut.dataBreach', 'shield', '/duties/privacy/breaches/new', 'edit', 'DataBreach'),
      link('home.shortcut.processing', 'file', '/duties/privacy/activities', 'know', 'DataBreach'),
    ],
  ],
  [
    'control-secretary',
    [control, yearlyDuties, {label: 'home.shortcut.rules', icon: 'search', href: () => '/compliance/rules'}],
  ],
  ['unit-head', [agencyAudits, findOfficial]],
  ['external-assessor', assessorShortcuts],
  ['peer-reviewer', assessorShortcuts],
  ['auditee-contact', [agencyAudits, assignments]],
  [
    'centre-contact',
    [
      referrals,
      link('home.shortcut.overdueReferrals', 'flag', '/damrongtham/links?show=overdue', 'answer', 'Link'),
      link('home.shortcut.allReferrals', 'search', '/damrongtham/links?show=all', 'answer', 'Link'),
    ],
  ],
  ['control-contact', [control]],
  [
    'committee-member',
    [meetings, resolutions, link('home.shortcut.committees', 'people', '/committees', 'read', 'Committee')],
  ],
]

export function buildHomeShortcuts(caller: Caller, tasks: readonly Task[], t: Translate) {
  const heldRoles = new Set(caller.actor.grants.map(({role}) => role))
  const ofRoles = byRole.flatMap(([role, shortcuts]) => (heldRoles.has(role) ? shortcuts : []))
  const allowed = [...ofRoles, ...officialShortcuts, ...fallbacks].flatMap(({label, icon, href}) => {
    const address = href(caller, tasks)
    return address ? [[address, {label: t(label), icon, href: address}] as const] : []
  })
  return [...new Map(allowed).values()].slice(0, maxShortcuts)
}
