import {assertVersionUnchanged, type Deps} from '#core'
import type {Ctx, Fields, Routes} from '#web'
import {createDocketCorrectionPreview} from '../../correction/consequences.ts'
import {memberAccountConfirmationForm} from '../../resolution/admission.ts'
import {getInitialAnswers, parseStepAnswers, questionsToFields} from '../../step/step-form.ts'
import {buildStepContext} from '../../step/step-write.ts'
import {buildDocketRedirectOptions, canStillReadDocket, createDocketFormGroup} from '../docket-form.ts'
import {lockDocketForAction, requireDocket} from '../lock.ts'
import {raiseAlertsForNewAccessBars} from '../oversight.ts'
import {
  addAccusedForm,
  addUnregisteredAccusedForm,
  confirmAccusedAccountForm,
  removeAccusedForm,
} from './accused.actions.ts'
import {barPersonFromDocketForm, docketRecusalForm, removeAccessBarForm} from './bar.actions.ts'
import {docketCorrectionForm, docketReinstatementForm} from './correction.actions.ts'
import {
  assignOfficerForm,
  confirmAssigneeAccountForm,
  endAssignmentForm,
  grantDocketReadAccessForm,
} from './duty.actions.ts'
import {docketRewordingForm, docketWithdrawalForm} from './entry.actions.ts'
import {docketPeopleFormPath, throwIfProblems} from './people.ts'

const accusedAndEntryForms = [
  addAccusedForm,
  addUnregisteredAccusedForm,
  removeAccusedForm,
  confirmAccusedAccountForm,
  docketCorrectionForm,
  docketRewordingForm,
  docketWithdrawalForm,
  docketReinstatementForm,
]

export function docketPeopleRoutes(router: Routes, deps: Deps): void {
  const form = createDocketFormGroup(router, deps, 'dockets')
  const fields: Fields = {}
  for (const each of [
    ...accusedAndEntryForms,
    assignOfficerForm,
    grantDocketReadAccessForm,
    endAssignmentForm,
    confirmAssigneeAccountForm,
    barPersonFromDocketForm,
    docketRecusalForm,
    removeAccessBarForm,
    memberAccountConfirmationForm,
  ])
    form(each.name, {
      path: docketPeopleFormPath(each, ':id'),
      async load(ctx: Ctx) {
        const opened = await requireDocket(ctx, deps, each.by)
        const {ability} = ctx.state.caller
        return {...opened, who: null, today: deps.clock.today(), deps, db: deps.db, ability, row: ctx.params.row ?? ''}
      },
      fields,
      adapt: async (at) => questionsToFields(await each.asks(at), `dockets.${each.name}`),
      values: async (at) => getInitialAnswers(await each.asks(at)),
      version: ({docket}) => each.versioned && docket.version,
      ...(each.isCorrection && {follows: createDocketCorrectionPreview(deps)}),
      lead: (at) => ({name: each.about?.(at) ?? ''}),
      page: (_, t) => ({verb: t(`dockets.${each.name}.title`)}),
      async run(tx, {docket: {id}, row}, _, {version, ctx}) {
        const at = {...buildStepContext(tx, deps, await lockDocketForAction(tx, id, each.by)), row}
        each.about?.(at)
        if (each.versioned) assertVersionUnchanged(at.docket, version)
        const {answers, problems} = await parseStepAnswers(await each.asks(at), ctx.state.body)
        throwIfProblems([...problems, ...((await each.problems?.(at, answers)) ?? [])])
        await each.act(tx, at, answers)
        await raiseAlertsForNewAccessBars(tx, at, {byHand: each === barPersonFromDocketForm})
        return canStillReadDocket(tx, id)
      },
      ...buildDocketRedirectOptions(() => `dockets.${each.name}.said`),
      // Always show the success message after a reinstatement. Some users may read a docket only while it is withdrawn,
      // and would otherwise be told that they have been excluded from it.
      ...(each === docketReinstatementForm && {flash: 'dockets.reinstatement.said'}),
    })
}
