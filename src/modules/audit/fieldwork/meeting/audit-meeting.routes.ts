// The meetings that open and close an audit at the agency, with their minutes.

import {can, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {headingBlock, textBlock} from '#services/approvals'
import {showDocument} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {formatDay} from '#thai'
import {
  type Ctx,
  confirmButton,
  formGroup,
  getPageViewerContext,
  type PageViewerContextWithActor,
  pageHead,
  type Routes,
  show,
  withdrawalButton,
} from '#web'
import {withAgencyNamesAsOf} from '../agency/engagement-agency.store.ts'
import {type EngagementRow, formatEngagementAgencies} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath} from '../engagement/engagement.ts'
import type {AuditPrintSheet} from '../engagement/engagement-plan.paper.ts'
import {readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import type {AuditMeetingTable} from '../engagement/tables.ts'
import {
  assertCanWorkOnEngagement,
  canWorkOnEngagement,
  type EngagementWithDetails,
  loadEngagementWithDetails,
  loadRequestedEngagement,
  programmeEngagementCrumbs,
} from '../programme/programme-loaders.ts'
import {auditMeetingWithdrawal, changeAuditMeeting, recordAuditMeeting} from './audit-meeting.actions.ts'
import {meetingFields} from './audit-meeting.fields.ts'
import {findAuditMeeting, listAuditMeetings} from './audit-meeting.store.ts'

const meetingsPath = (engagementId: string): string => `${engagementPath(engagementId)}/meetings`
const meetingPath = (engagementId: string, id: string): string => `${meetingsPath(engagementId)}/${id}`

const titles = {opening: 'รายงานการประชุมเปิดการตรวจสอบ', closing: 'รายงานการประชุมปิดการตรวจสอบ'}

/**
 * Builds the printable minutes of an opening or closing meeting, with the headings of the Regulation on Correspondence
 * (SB-02).
 */
async function meetingSheet(deps: Deps, engagement: EngagementRow, row: AuditMeetingTable): Promise<AuditPrintSheet> {
  const {unit, office} = await loadOfficeNames(deps, deps.db, engagement.unitId, row.heldOn)
  const {agencyName} = await withAgencyNamesAsOf(deps.db, engagement, row.heldOn)
  const place = row.place === null ? '' : ` ณ ${row.place}`
  return {
    title: titles[row.kind],
    crumbs: [],
    annex: null,
    office: [...new Set([unit, office])].filter(Boolean).join(' '),
    under: `เรื่อง ${engagement.title} หน่วยรับตรวจ ${agencyName} เมื่อวันที่ ${formatDay(row.heldOn, 'th', 'long')}${place}`,
    back: meetingsPath(engagement.id),
    blocks: [
      headingBlock('ผู้มาประชุม'),
      textBlock(row.attendees),
      ...(row.minutes ? [headingBlock('เรื่องที่ประชุม'), textBlock(row.minutes)] : []),
    ],
    signers: [
      {name: blank, post: 'ผู้จดรายงานการประชุม', when: null, how: null},
      {name: blank, post: 'ผู้ตรวจรายงานการประชุม', when: null, how: null},
    ],
  }
}

const blank = '                                              '

function meetingsPage(
  {engagement, file}: EngagementWithDetails,
  rows: readonly AuditMeetingTable[],
  reader: PageViewerContextWithActor,
) {
  const {t} = reader
  const works = canWorkOnEngagement(file, reader)
  const base = meetingsPath(engagement.id)
  return {
    ...pageHead(t('programme.meeting.many'), ...programmeEngagementCrumbs(engagement, t)),
    lead: t('programme.lead', {title: engagement.title, agency: formatEngagementAgencies(engagement)}),
    add: works ? `${base}/new` : null,
    items: rows.map((row) => ({
      id: row.id,
      kind: t(`programme.meeting.kind.${row.kind}`),
      heldOn: row.heldOn,
      place: row.place,
      attendees: row.attendees,
      minutes: row.minutes,
      edit: works ? `${meetingPath(engagement.id, row.id)}/edit` : null,
      print: `${meetingPath(engagement.id, row.id)}/print`,
      removal: works
        ? confirmButton(
            {
              action: `${meetingPath(engagement.id, row.id)}/removal`,
              label: t('programme.meeting.remove'),
              what: t('programme.meeting.removeWhat', {kind: t(`programme.meeting.kind.${row.kind}`), day: row.heldOn}),
              danger: true,
            },
            t,
          )
        : null,
    })),
    next: null,
    total: rows.length,
    empty: {
      why: t('programme.meeting.none'),
      todo: t('programme.meeting.noneTodo'),
      action: works ? {label: t('programme.meeting.new.title'), href: `${base}/new`} : null,
    },
  }
}

const base = `${engagementsPath}/:id/meetings`
const meetingRoute = `${base}/:meeting`

/** Opening and closing meetings of an engagement, with their minutes. */
export function meetingRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const engagement = await loadRequestedEngagement(ctx, deps)
    if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
    return engagement
  }
  /** Loads the engagement file, and checks that the user is on the team and the engagement is still open. */
  async function fileOfTeam(engagement: EngagementRow, ctx: Ctx) {
    const file = await readEngagementWithRelatedRecords(deps.db, engagement, deps.clock.today())
    assertCanWorkOnEngagement({engagement, file}, getPageViewerContext(ctx, deps))
    return file
  }
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'programme.meeting',
    keyOf: (name) => `programme.meeting.${name}`,
    load,
    above: (row, t) => [
      ...programmeEngagementCrumbs(row, t),
      {label: t('programme.meeting.many'), href: meetingsPath(row.id)},
    ],
  })
  router.get(base, async (ctx) => show(ctx, deps, 'audit/meeting/index', await loadMeetings(ctx, deps)))
  form('new', {
    path: `${base}/new`,
    postTo: base,
    fields: meetingFields,
    async values(engagement, ctx) {
      const {small} = await fileOfTeam(engagement, ctx)
      // An audit has one opening meeting, so suggest the closing meeting once the opening meeting is recorded.
      return {kind: small.meeting.some(({more}) => more === 'opening') ? 'closing' : 'opening'}
    },
    version: () => 0,
    page: (_, t) => ({lead: t('programme.meeting.lead')}),
    run: (tx, {id}, input, {version}) => recordAuditMeeting(tx, id, {...input, version}),
    flash: 'programme.meeting.said.recorded',
  })
  form('edit', {
    path: `${meetingRoute}/edit`,
    async load(ctx: Ctx) {
      const engagement = await load(ctx)
      const meeting = orNotFound(await findAuditMeeting(deps.db, engagement.id, String(ctx.params.meeting)))
      return {...engagement, meeting}
    },
    fields: meetingFields,
    merges: true,
    async values(row, ctx) {
      await fileOfTeam(row, ctx)
      return row.meeting
    },
    version: ({meeting}) => meeting.version,
    page: (_, t) => ({lead: t('programme.meeting.lead')}),
    run: (tx, {id, meeting}, input, {version}) => changeAuditMeeting(tx, id, meeting.id, {...input, version}),
    flash: 'programme.meeting.said.changed',
  })
  router.get(`${meetingRoute}/print`, (ctx) => showPrint(ctx, deps))
  form('remove', {
    postTo: `${meetingRoute}/removal`,
    ...withdrawalButton(deps, auditMeetingWithdrawal, 'meeting'),
    flash: 'programme.meeting.said.removed',
  })
}

async function loadMeetings(ctx: Ctx, deps: Deps) {
  const data = await loadEngagementWithDetails(ctx, deps)
  const rows = await listAuditMeetings(deps.db, data.engagement.id)
  return meetingsPage(data, rows, getPageViewerContext(ctx, deps))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await loadRequestedEngagement(ctx, deps)
  const row = orNotFound(await findAuditMeeting(deps.db, engagement.id, String(ctx.params.meeting)))
  await showDocument(ctx, deps, 'audit/programme/print', await meetingSheet(deps, engagement, row))
}
