import type {Deps} from '#core'
import {
  type Ctx,
  field,
  formGroup,
  isSameValue,
  omitFromBaseline,
  type Routes,
  readOriginalFormValueHashes,
  translatorFor,
} from '#web'
import {meetingPath} from '../meeting/meeting.ts'
import {meetingCrumbs, requireEditableMeeting} from '../meeting/meeting-reading.ts'
import {minutesPath} from '../minutes/minutes.ts'
import {deleteProceedingsDrafts, loadProceedingsDraft, saveProceedingsDraft} from './draft.store.ts'
import {assertProceedingsEditable, lockProceedings, recordProceedings} from './proceedings.actions.ts'
import {buildProceedingsFields, proceedingsFields} from './proceedings.fields.ts'
import {longTextFieldNames, proceedingsPage, proceedingsRowLabel} from './proceedings.page.ts'
import {readProceedings} from './proceedings.store.ts'
import {proceedingsPath} from './proceedings.ts'
import {listProceedingsWarningsToConfirm} from './questions.ts'
import {calculateProceedingsVersion, initialProceedingsValues, type ProceedingsFormValues} from './recorded-values.ts'
import {validateProceedings} from './validation.ts'

const path = proceedingsPath(':id')

async function load(ctx: Ctx, {db, keys}: Deps) {
  const {ability, actor} = ctx.state.caller
  const proceedings = await readProceedings(db, await requireEditableMeeting(ctx, {db}), ability)
  const values = initialProceedingsValues(proceedings, actor.name)
  const owner = {meetingId: proceedings.row.id, accountId: actor.accountId ?? ''}
  if (ctx.method === 'POST') {
    // A long text that is not sent keeps its value. That keeps the requests for a long meeting small.
    for (const name of proceedings.editable.flatMap(({id}) =>
      longTextFieldNames.map((text) => field.rowField(text, id)),
    ))
      ctx.state.body[name] ??= values[name] ?? ''
  }
  return {
    ...proceedings,
    values,
    owner,
    draft: ctx.method === 'POST' ? null : await loadProceedingsDraft(db, keys, owner),
  }
}

type LoadedProceedings = Awaited<ReturnType<typeof load>>

function listDraftFieldNames({editable, seats, adoption, values}: LoadedProceedings): string[] {
  const rowFields = (rows: readonly {id: string}[], ...names: string[]) =>
    rows.flatMap(({id}) => names.map((name) => field.rowField(name, id)))
  const unprefilled = [
    ...rowFields(editable, 'penalty', 'corrected'),
    ...rowFields(seats, 'firstItem', 'lastItem'),
    ...rowFields(adoption?.remarks ?? [], 'answer'),
  ]
  return [...Object.keys(values), ...unprefilled, 'reason']
}

/**
 * Returns the fields that the user edited in the form. A browser does not send an unticked checkbox, so it is stored as
 * an empty value. A field that the user did not touch is left out even if it differs from the database, because the
 * difference may be another user's newer change.
 */
function collectChangedValues(ctx: Ctx, {keys}: Deps, proceedings: LoadedProceedings): ProceedingsFormValues {
  const {values} = proceedings
  const names = listDraftFieldNames(proceedings)
  const {body} = ctx.state
  const baseline = readOriginalFormValueHashes(keys, ctx)
  const isChanged = (name: string) => !isSameValue(body[name], values[name]) && !baseline?.matches(name, body[name])
  return Object.fromEntries(names.filter(isChanged).map((name) => [name, body[name] ?? '']))
}

export function proceedingsRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'proceedings',
    load: (ctx) => load(ctx, deps),
    above: ({row}, t) => meetingCrumbs(row, t),
  })
  form('record', {
    path,
    wording: 'proceedings',
    requireOpen: (proceedings) => assertProceedingsEditable(proceedings, deps.clock.today()),
    fields: proceedingsFields,
    adapt: buildProceedingsFields,
    // Only the button sends this field. As a hidden input, it would be sent again by the other button after a refusal.
    widgets: () => ({confirmsMinutes: null}),
    values: ({values}) => values,
    suggest: ({draft}) => draft?.values,
    // An autosaved draft is submitted with the record version from when editing began. If someone has changed the
    // record since, the user then gets a conflict instead of silently overwriting that change.
    version: (proceedings) => proceedings.draft?.version ?? calculateProceedingsVersion(proceedings),
    lead: ({row}) => ({day: row.heldOn}),
    page: (proceedings, t) => ({
      rowLabelOf: (name) => proceedingsRowLabel(proceedings, name),
      ...(proceedings.row.state === 'ended' && {title: t('proceedings.correct'), verb: t('correction.submit')}),
      ...(proceedings.adoption && {
        title: t('minutes.confirmation.left'),
        lead: t('proceedings.adoption.lead'),
        verb: t('proceedings.adoption.submit'),
      }),
    }),
    view: 'committee/proceedings/form',
    async model(proceedings, {page, state}, ctx) {
      const whole = await page()
      const {values, draft} = proceedings
      const isDraftOutdated = draft !== null && draft.version !== calculateProceedingsVersion(proceedings)
      const unknown = isDraftOutdated ? Object.keys(draft.values) : []
      const baseline = whole.form.baseline && omitFromBaseline(whole.form.baseline, unknown)
      const shown = {form: {...whole.form, baseline}, problems: state.problems, values, hasDraft: draft !== null}
      return {...whole, ...proceedingsPage(proceedings, shown, translatorFor(ctx))}
    },
    check: validateProceedings,
    questions: (proceedings, input, ctx) =>
      listProceedingsWarningsToConfirm(
        {db: deps.db, today: deps.clock.today(), t: translatorFor(ctx)},
        proceedings,
        input,
      ),
    run: (tx, {row}, input, {version}) => recordProceedings(tx, deps, row.id, input, version),
    redirect({hasFailed, toCorrect}, {row, isSecretary}) {
      if (toCorrect) return proceedingsPath(toCorrect)
      return hasFailed || !isSecretary ? meetingPath(row.id) : minutesPath(row.id)
    },
    flash({hasFailed, isConfirmed, toCorrect}) {
      if (isConfirmed) return 'minutes.said.confirmed'
      if (toCorrect) return 'proceedings.adoption.next'
      return hasFailed ? 'room.said.failed' : 'proceedings.said'
    },
  })
  form('draft', {
    postTo: `${path}/draft`,
    async run(tx, proceedings, _, {version, ctx}) {
      await lockProceedings(tx, proceedings.row.id)
      await saveProceedingsDraft(tx.db, deps.keys, proceedings.owner, {
        version,
        values: collectChangedValues(ctx, deps, proceedings),
      })
    },
    redirect: (_, {row}) => proceedingsPath(row.id),
    flash: null,
  })
  form('draftDiscard', {
    postTo: `${path}/draft/discard`,
    run: (tx, {owner}) => deleteProceedingsDrafts(tx.db, owner),
    redirect: (_, {row}) => proceedingsPath(row.id),
    flash: null,
  })
}
