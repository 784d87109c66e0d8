// Names the person responsible for the findings that are ticked in a list, and reminds their agencies.
import {can, canSome, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {listRecipientsByRole} from '#services/dispatch'
import {type BulkContext, defineBulkAction, listRefusals} from '#services/lists'
import {planReminders} from '#services/reminders'
import {readSetting} from '#services/settings'
import {field} from '#web'
import {auditeeRoles} from '../../fieldwork/engagement/abilities.ts'
import {requireTeamMember} from '../../fieldwork/team/team.ts'
import {assertAuditorIndependent} from '../../fieldwork/team/unimpaired.ts'
import {loadFindingBars} from './barring-impairments.ts'
import {assertAcceptsDraftFindings} from './draft/draft.actions.ts'
import {addFindingEdition, assertFindingRevisable} from './edition/edition.actions.ts'
import {amendmentFields} from './edition/edition.fields.ts'
import {loadEditionsByFinding} from './edition/edition.store.ts'
import {findings, listEngagementsOfFindings, lockFindingsWithEngagements} from './finding.store.ts'
import {findingsPath} from './finding.ts'
import {assertFindingInFollowUp} from './follow-up/follow-up.actions.ts'
import {listPermittedFindings, type FollowUpFindingRow as Row} from './follow-up/follow-up.store.ts'
import {awaitsCorrectiveAction} from './follow-up/follow-up.ts'

const onFindings = {
  kind: 'Finding',
  listPath: findingsPath,
  load: ({db, ability}: BulkContext, ids: string[]) => listPermittedFindings(db, ability, 'inspect', ids),
  describe: (row: Row) => ({name: row.title, under: row.agencyName}),
}

/** The form on which the person responsible for one finding is changed. */
const formOf = ({state, engagementId}: Row) =>
  engagementId === null ? 'correction' : state === 'draft' ? 'draft' : 'amendment'

const fields = {
  owner: field.text(240, {label: 'finding.field.owner', help: 'finding.form.ownerHelp'}),
  reason: field.textarea(2000, {
    label: 'finding.bulk.reason',
    help: 'finding.bulk.reasonHelp',
    optional: true,
    rows: 2,
  }),
  answerDays: amendmentFields.answerDays,
}

/** Returns a function that checks a finding as its own form does. A team is checked once for each engagement. */
async function loadOwnerChangeCheck(context: BulkContext, rows: readonly Row[]) {
  const {db, ability} = context
  const ofForm = Object.groupBy(rows, formOf)
  const engagements = new Map((await listEngagementsOfFindings(db, rows)).map((row) => [row.id, row]))
  const editions = await loadEditionsByFinding(db, ofForm.amendment ?? [])
  const bars = await loadFindingBars(context, ofForm.correction ?? [])
  const membership = new Map<string, Promise<void>>()
  const independence = new Map<string, Promise<void>>()
  return async (row: Row) => {
    if (!can(ability, 'draft', 'Finding', row)) throw forbidden()
    const engagement = engagements.get(row.engagementId ?? '')
    if (!engagement) {
      if (bars.has(row.id)) throw bars.get(row.id)
      return assertFindingInFollowUp(row)
    }
    await membership.getOrInsertComputed(engagement.id, () => requireTeamMember(context, engagement))
    if (formOf(row) === 'draft') return assertAcceptsDraftFindings(engagement)
    await independence.getOrInsertComputed(engagement.id, () => assertAuditorIndependent(context, engagement))
    assertFindingRevisable(row, engagement, editions.get(row.id) ?? [])
  }
}

const assignFindings = defineBulkAction<Row, typeof fields>({
  ...onFindings,
  path: `${findingsPath}/selection/assignment`,
  messages: 'finding.bulk',
  allows: (ability) => canSome(ability, 'draft', 'Finding'),
  async load(context, ids) {
    if (context.tx) await lockFindingsWithEngagements(context.tx.db, await onFindings.load(context, ids))
    return onFindings.load(context, ids)
  },
  fields,
  widgets: (_, rows) => ({
    ...(rows.every((row) => formOf(row) === 'draft') && {reason: null}),
    ...(!rows.some((row) => formOf(row) === 'amendment') && {answerDays: {kind: 'hidden'}}),
  }),
  suggest: async ({db, today}) => ({answerDays: await readSetting(db, 'audit.answerAnewDays', today)}),
  async plan(context, rows, {owner, reason, answerDays}) {
    const {t} = context
    const check = await loadOwnerChangeCheck(context, rows)
    const planned = await Array.fromAsync(rows, async (row) => ({
      row,
      refusals: await listRefusals(t, async () => {
        await check(row)
        if (row.owner === owner) throw conflict('finding.bulk.unchanged')
        if (reason === null && formOf(row) !== 'draft') throw conflict('finding.bulk.reasonNeeded')
      }),
    }))
    const writers = {
      draft: (tx: Tx, row: Row) => findings.change(tx, row, {owner}),
      correction: (tx: Tx, row: Row) => findings.change(tx, row, {owner}, 'corrected', {reason: reason ?? ''}),
      amendment: (tx: Tx, row: Row) =>
        addFindingEdition(tx, row, {kind: 'amendment', reason: reason ?? '', answerDays}, {owner}),
    }
    return {
      outcomes: planned.map(({row, refusals}) => ({
        id: row.id,
        change: `${row.owner ?? t('bulk.unassigned')} → ${owner}`,
        warnings: formOf(row) === 'amendment' ? [t('finding.bulk.amendment')] : [],
        refusals,
      })),
      async write(tx) {
        for (const {row, refusals} of planned) if (refusals.length === 0) await writers[formOf(row)](tx, row)
      },
    }
  },
})

/** A reminder is no follow-up of the finding, so it moves no deadline. The letters of a round are. */
const remindOfFindings = defineBulkAction<Row, Record<never, never>>({
  ...onFindings,
  path: `${findingsPath}/selection/reminder`,
  messages: 'reminder.bulk',
  allows: (ability) => canSome(ability, 'follow-up', 'Finding'),
  async plan(context, rows) {
    const {deps, db, ability, t} = context
    const bars = await loadFindingBars(context, rows)
    const staff = new Map<string, {accountId: string | null}[]>()
    for (const agencyId of new Set(rows.map((row) => row.agencyId)))
      staff.set(agencyId, await listRecipientsByRole({...deps, db}, [...auditeeRoles], agencyId))
    const targets = await Array.fromAsync(rows, async (row) => ({
      id: row.id,
      refusals: await listRefusals(t, () => {
        if (!can(ability, 'follow-up', 'Finding', row)) throw forbidden()
        if (bars.has(row.id)) throw bars.get(row.id)
        assertFindingInFollowUp(row)
        if (!awaitsCorrectiveAction(row)) throw conflict('reminder.nothingDue')
      }),
      accountIds: staff.get(row.agencyId)?.flatMap(({accountId}) => accountId ?? []) ?? [],
      recordEvent: (tx: Tx, more: object) => findings.tell(tx, row, 'reminded', more),
    }))
    return planReminders(context, onFindings.kind, targets)
  },
})

export const bulkActions = [assignFindings, remindOfFindings]
