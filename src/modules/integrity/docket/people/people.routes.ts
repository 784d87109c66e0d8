import {assertUnchanged, type Deps, type Tx} from '#core'
import {type Ctx, type FormState, formPage, formRoute, type Routes, show, translatorFor} from '#web'
import {memberAdmission} from '../../resolution/admission.ts'
import {fieldOf, readAsks} from '../../step/step-form.ts'
import {atWork} from '../../step/step-write.ts'
import {changeDocket} from '../changing.ts'
import {docketCrumbs} from '../docket.page.ts'
import {docketPath} from '../docket.ts'
import {lockDocketFor, openDocket} from '../lock.ts'
import {accusation, correction, outsider, ownAdmission, removal} from './accused.actions.ts'
import {barring, lifting, recusal} from './bar.actions.ts'
import {admission, assignment, ending, reader} from './duty.actions.ts'
import {formPath, type PeopleForm, refuseAll} from './people.ts'

const ofAccused = [accusation, outsider, removal, ownAdmission, correction]

export function peopleRoutes(router: Routes, deps: Deps): void {
  for (const form of [...ofAccused, assignment, reader, ending, admission, barring, recusal, lifting, memberAdmission])
    formRoute(router, {
      path: formPath(form, ':id'),
      show: (ctx, formState) => showForm(ctx, deps, form, formState),
      submit: (ctx) =>
        changeDocket(ctx, deps, `dockets.${form.name}.said`, (tx, id) => submit(ctx, deps, form, tx, id)),
    })
}

async function submit(ctx: Ctx, deps: Deps, form: PeopleForm, tx: Tx, id: string): Promise<void> {
  const {body} = ctx.state
  const at = {...atWork(tx, deps, await lockDocketFor(tx, id, form.by)), row: ctx.params.row ?? ''}
  form.about?.(at)
  if (form.versioned) assertUnchanged(at.docket, Number(body.version))
  const {answers, problems} = await readAsks(await form.asks(at), body)
  refuseAll([...problems, ...((await form.problems?.(at, answers)) ?? [])])
  await form.act(tx, at, answers)
}

async function showForm(ctx: Ctx, deps: Deps, form: PeopleForm, formState: FormState): Promise<void> {
  const opened = await openDocket(ctx, deps, form.by)
  const t = translatorFor(ctx)
  const row = ctx.params.row ?? ''
  const {docket} = opened
  const {ability} = ctx.state.caller
  const at = {...opened, who: null, today: deps.clock.today(), deps, db: deps.db, ability, row}
  const keyPrefix = `dockets.${form.name}`
  const asks = Object.entries(await form.asks(at))
  const place = {
    title: t(`${keyPrefix}.title`),
    above: docketCrumbs(docket, t),
    lead: t(`${keyPrefix}.lead`, {name: form.about?.(at) ?? ''}),
    verb: t(`${keyPrefix}.title`),
    action: formPath(form, docket.id, row),
    back: docketPath(docket.id),
    ...(form.versioned && {version: docket.version}),
  }
  const fields = asks.map(([name, each]) => fieldOf(name, each.field.label ?? `${keyPrefix}.${name}`, each, t))
  const first = Object.fromEntries(asks.flatMap(([name, {first}]) => (first === undefined ? [] : [[name, first]])))
  show(ctx, deps, 'form', formPage(place, fields, formState, t, first), formState.status)
}
