// Assigns the results that are ticked in a list, and reminds their assignees.
import {type Ability, type Actor, listEnabledModulesFromAbility, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {type BulkContext, defineBulkAction, listRefusals} from '#services/lists'
import {planReminders} from '#services/reminders'
import {compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import {hasRoleBeyondSingleRecord} from '../compliance-roles.ts'
import type {ResultRow} from '../result-list.store.ts'
import {resultHeading} from '../result-view.ts'
import {canSeeAnyResults} from '../rule-subject.ts'
import {listAssigneeOptions, listVisibleResults, loadAssignee, saveAssignments} from './follow-up.actions.ts'
import {assignmentFields, validateAssignment} from './follow-up.fields.ts'
import {loadFollowUpLookup, lockFollowUpsOfResults, openAssignee} from './follow-up.store.ts'
import {canManageFollowUp, isAssignmentPending, resultFollowUps, resultSubject} from './follow-up.ts'

const onResults = {
  kind: resultSubject,
  listPath: compliancePaths.results,
  allows: (ability: Ability, actor: Actor) =>
    hasRoleBeyondSingleRecord(actor) && canSeeAnyResults(listEnabledModulesFromAbility(ability), ability),
  load: ({deps, db, ability}: BulkContext, ids: string[]) => listVisibleResults(deps, db, ability, ids),
  describe({label, ruleId, outcome}: ResultRow, context: BulkContext) {
    const rule = currentRuleCatalogue(context.deps).rules.get(ruleId)
    return {name: label, under: rule ? resultHeading(rule, outcome, context) : null}
  },
}

const mayManage = ({deps, ability}: BulkContext, result: ResultRow) => canManageFollowUp(deps.modules, ability, result)

const assignResults = defineBulkAction<ResultRow, typeof assignmentFields>({
  ...onResults,
  path: `${compliancePaths.results}/selection/assignment`,
  messages: 'resultFollowUp.bulk',
  fields: assignmentFields,
  async widgets(context, results) {
    const managed = results.filter((result) => mayManage(context, result))
    return {assigneeId: {options: await listAssigneeOptions(context.deps, managed)}}
  },
  suggest: ({today}) => ({assignedOn: today}),
  check: (input, {today}) => validateAssignment(input, today),
  async plan(context, results, input) {
    const {deps, db, tx, t} = context
    if (tx) await lockFollowUpsOfResults(tx.db, results)
    const followUpOf = await loadFollowUpLookup(db, results)
    const assignee = await loadAssignee(context, deps, input, results)
    const planned = await Array.fromAsync(results, async (result) => {
      const former = openAssignee(followUpOf(result))
      const open = former === null ? undefined : followUpOf(result)
      const assignment = {
        ...input,
        assigneeName: assignee.name,
        dueOn: input.dueOn ?? open?.dueOn ?? null,
        instruction: input.instruction ?? open?.instruction ?? null,
      }
      const refusals = await listRefusals(t, () => {
        if (!mayManage(context, result)) throw forbidden()
        return assignee.assertAccepts(result, assignment.dueOn)
      })
      return {result, assignment, former, refusals}
    })
    return {
      outcomes: planned.map(({result, assignment: {assigneeName, dueOn}, former, refusals}) => ({
        id: result.id,
        change: [
          `${former ?? t('bulk.unassigned')} → ${assigneeName}`,
          ...(dueOn ? [t('resultFollowUp.bulk.dueOn', {day: dueOn})] : []),
        ].join(' · '),
        refusals,
      })),
      write: (tx) =>
        saveAssignments(
          tx,
          deps,
          planned.filter(({refusals}) => refusals.length === 0),
        ),
    }
  },
})

const remindOfResults = defineBulkAction<ResultRow, Record<never, never>>({
  ...onResults,
  path: `${compliancePaths.results}/selection/reminder`,
  messages: 'reminder.bulk',
  async plan(context, results) {
    const {db, today, t} = context
    const followUpOf = await loadFollowUpLookup(db, results)
    const targets = await Array.fromAsync(results, async (result) => {
      const followUp = followUpOf(result)
      return {
        id: result.id,
        refusals: await listRefusals(t, () => {
          if (!mayManage(context, result)) throw forbidden()
          if (!followUp?.assigneeName) throw conflict('resultFollowUp.bulk.unassigned')
          if (!isAssignmentPending(followUp, today)) throw conflict('reminder.nothingDue')
        }),
        accountIds: followUp?.assigneeId ? [followUp.assigneeId] : [],
        recordEvent: (tx: Tx, more: object) => resultFollowUps.tell(tx, followUp ?? {}, 'reminded', more),
      }
    })
    return planReminders(context, onResults.kind, targets)
  },
})

export const bulkActions = [assignResults, remindOfResults]
