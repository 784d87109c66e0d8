// The forms that record a past meeting from its minutes, correct it, and import past resolutions.
import {canSome, type Deps} from '#core'
import {forbidden, pluckIds} from '#lib'
import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {signerWidget} from '#services/signatures'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  type FormModel,
  field,
  formGroup,
  type Routes,
  withdrawalForm,
} from '#web'
import {buildFieldError, multipleChoiceSchema} from '#web/fields'
import {listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemRoute, createAgendaItemFormGroup} from '../agenda/item-reading.ts'
import {buildTaskOwnerWidgets} from '../assignment/owner.ts'
import {buildChairSigningPolicy} from '../committee/chair.ts'
import {loadEditableCommittee} from '../committee/committee.routes.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {listPermittedCommittees} from '../meeting/meeting.store.ts'
import {meetingPath, meetingsPath, pastMeetingPath} from '../meeting/meeting.ts'
import {meetingCrumbs, parseOptionalId, requireEditableMeeting} from '../meeting/meeting-reading.ts'
import {loadDecidedItem} from '../resolution/resolution.routes.ts'
import type {CommitteeTable} from '../tables.ts'
import {
  assertMeetingFromPaper,
  lockPastMeeting,
  pastMeetingPlaceCorrection,
  pastMeetingWithdrawal,
  recordPastMeeting,
} from './past-meeting.actions.ts'
import {
  pastMeetingFields,
  pastResolutionFields,
  pastResolutionRowKeys,
  pastResolutionTextFields,
  pastTimeAndPlaceFields,
  validatePastResolutions,
  validatePastResolutionTask,
} from './past-meeting.fields.ts'
import {addResolutionFromPaper, correctResolutionFromPaper} from './past-resolution.actions.ts'
import {maxImportedResolutions, resolutionImportFormat, resolutionImportPath} from './resolution-import.ts'
import {setMeetingSecrecy} from './secrecy.actions.ts'

const meetingRoute = meetingPath(':id')
const openItemsField = (ids: readonly string[]) =>
  field.custom({kind: 'checkboxes', optional: true}, multipleChoiceSchema(ids))

/**
 * Registers the forms for past meetings. Call this before registering the routes of a single meeting, whose `:id` would
 * also match the address of the first form.
 */
export function pastMeetingRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'pastMeeting'})('new', {
    path: pastMeetingPath,
    load({state}: Ctx) {
      if (!canSome(state.caller.ability, 'edit', 'Committee')) throw forbidden()
      return listPermittedCommittees(deps.db, state.caller.ability, 'edit')
    },
    fields: pastMeetingFields,
    async widgets(committees, _, {query, state}) {
      const chosen = committees.find(({id}) => id === (state.body.committeeId ?? query.committee))
      const meant = chosen ? [chosen] : committees
      const typing = {...deps, actor: state.caller.actor}
      const power = buildChairSigningPolicy(typing, pluckIds(meant), meant[0]?.unitId ?? null)
      const {initial, ...signer} = await signerWidget(typing, power, state.body.doneOn)
      return {
        committeeId: {options: committees.map(({id, name}) => ({value: id, label: name}))},
        signer: {...signer, help: 'pastMeeting.help.signer', ...(meant.length === 1 && {initial})},
      }
    },
    values: (committees, {query}) => ({
      committeeId: parseOptionalId(query.committee) ?? (committees.length === 1 ? committees[0]?.id : null),
    }),
    page: (_, t) => ({above: [{label: t('meeting.many'), href: meetingsPath}], back: meetingsPath}),
    view: 'committee/meeting/from-paper',
    async model(_, {page}) {
      const shown = await page()
      return {...shown, ...foldedRows(shown.form)}
    },
    check: validatePastResolutions,
    run: (tx, _, input) => recordPastMeeting(tx, deps, input),
    redirect: meetingPath,
    created: true,
  })
  const form = formGroup(router, deps, {
    messages: 'pastMeeting',
    load: (ctx) => requireEditableMeeting(ctx, deps),
    above: meetingCrumbs,
  })
  form('resolution', {
    path: `${meetingRoute}/resolutions/new`,
    requireOpen: assertMeetingFromPaper,
    fields: pastResolutionFields,
    widgets: async ({unitId}) => ({who: (await buildTaskOwnerWidgets(deps.db, unitId)).who}),
    check: (input, {heldOn}) => validatePastResolutionTask(input, heldOn),
    run: async (tx, {id}, input) => addResolutionFromPaper(tx, await lockPastMeeting(tx, id, null), input),
  })
  form('place', {
    path: `${meetingRoute}/place`,
    ...correctionForm(deps, pastMeetingPlaceCorrection),
    fields: {...pastTimeAndPlaceFields, reason: correctionReason},
  })
  form('secrecy', {
    path: `${meetingRoute}/secrecy`,
    async load(ctx: Ctx) {
      const row = await requireEditableMeeting(ctx, deps)
      return {...row, items: await listVisibleAgendaItems(deps.db, ctx.state.caller.ability, row.id)}
    },
    requireOpen: assertMeetingFromPaper,
    fields: {secret: field.checkbox(), openIds: openItemsField([]), reason: correctionReason},
    adapt: ({items}) => ({openIds: openItemsField(pluckIds(items))}),
    widgets: ({items}) => ({
      openIds: items.length > 0 ? {options: items.map(({id, title}) => ({value: id, label: title}))} : null,
    }),
    values: ({secret, items}) => ({
      secret: secret === 1,
      openIds: items.filter(({secrecy}) => secret && secrecy === 'open').map(({id}) => id),
    }),
    version: (row) => row.version,
    check: ({secret, openIds = []}) =>
      secret === false && openIds.length > 0 ? [buildFieldError('secret', 'pastMeeting.problem.unmarked')] : [],
    run: (tx, {id}, input, {version}) => setMeetingSecrecy(tx, deps, id, {...input, version}),
  })
  form('withdrawal', {
    path: `${meetingRoute}/withdrawal`,
    ...withdrawalForm(deps, pastMeetingWithdrawal),
    page: () => ({grave: true}),
    redirect: () => meetingsPath,
  })
  createAgendaItemFormGroup(
    router,
    deps,
    'pastMeeting',
  )('wording', {
    path: `${agendaItemRoute}/wording`,
    load: (ctx) => loadDecidedItem(ctx, deps),
    requireOpen: ({row}) => assertMeetingFromPaper(row),
    fields: {
      ...pastResolutionTextFields,
      remove: field.checkbox({label: 'pastMeeting.field.remove'}),
      reason: correctionReason,
    },
    values: ({item, resolution}) => ({title: item.title, text: resolution.text}),
    version: ({item}) => item.version,
    run: async (tx, {row, item}, input, {version}) =>
      correctResolutionFromPaper(tx, await lockPastMeeting(tx, row.id, null), item.id, {...input, version}),
    redirect: (_, {row}) => meetingPath(row.id),
    flash: 'pastMeeting.wording.said',
  })
}

/** Splits the form into the meeting's fields and one row per resolution. Empty rows after the first are collapsed. */
function foldedRows({list}: FormModel) {
  const rows = pastResolutionRowKeys.map((key, at) => {
    const own = list.filter(({name}) => name.endsWith(`-${key}`))
    return {key, list: own, open: at === 0 || own.some(({value}) => value)}
  })
  return {head: {list: list.filter(({name}) => !name.includes('-'))}, rows}
}

export function resolutionImportRoutes(router: Routes, deps: Deps): void {
  const path = resolutionImportPath(':id')
  const load = (ctx: Ctx) => loadEditableCommittee(ctx, deps)
  const form = formGroup(router, deps, {messages: 'pastMeeting', load, above: committeeCrumbs})
  form('import', {
    path,
    fields: {file: tableUploadField('pastMeeting.field.file', maxImportedResolutions)},
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'committee-resolutions', ({id}: CommitteeTable) => ({committee: id})),
  })
  router.get(`${path}/example.xlsx`, async (ctx) => {
    await load(ctx)
    await sendExampleWorkbook(ctx, 'pastMeeting.field.file', resolutionImportFormat.columns)
  })
}
