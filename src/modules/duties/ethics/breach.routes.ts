// Routes for recording breaches of the code of conduct that are not disciplinary offences, each with the measure taken.

import {can, type Deps} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {officialPath} from '#modules/personnel'
import {serveList} from '#services/lists'
import {signerField, signerWidget} from '#services/signatures'
import {type Ctx, field, formGroup, type Routes, toUntranslatedOptions} from '#web'
import {requiredChoice, thaiDate} from '#web/fields'
import {conductBreachList} from './breach.list.ts'
import {buildConductMeasureSigningPolicy, recordMisconductMeasureSigner} from './ethics.actions.ts'
import {conductBreaches, loadOfficialNamesAndProvinces} from './ethics.store.ts'
import {
  conductBreachesPath,
  conductBreachPath,
  conductBreachSanctions,
  conductBreachSubject,
  ethicsStandardsInForce,
} from './ethics.ts'

const standardField = (standards: string[]) =>
  field.custom({kind: 'radios', options: toUntranslatedOptions(standards)}, requiredChoice(standards))

const breachFields = ({clock}: Deps) => ({
  standard: standardField([]),
  what: field.textarea(4000),
  measure: field.radios(conductBreachSanctions, 'misconduct.measure', {help: 'misconduct.measureHelp'}),
  orderedBy: signerField,
  orderedOn: field.withSchema(
    field.actDay(),
    thaiDate().refine((day) => day <= clock.today(), 'ethics.dayAhead'),
  ),
  result: field.textarea(2000, {optional: true}),
  reason: field.textarea(2000, {optional: true, help: 'misconduct.reasonHelp'}),
})

/**
 * Loads the official in the URL, or the breach in the URL with its official, and checks the edit permission.
 * @throws Refusal
 */
async function loadBreachContext(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  const {id, official} = ctx.params
  const row = id ? await conductBreaches.one(db, ability, id) : undefined
  const officialId = row?.officialId ?? official ?? ''
  const who = (await loadOfficialNamesAndProvinces(db, [officialId])).get(officialId)
  const of = {officialId, unitId: row?.unitId ?? who?.unitId ?? ''}
  if (!who || !can(ability, 'edit', conductBreachSubject, of)) throw row ? forbidden() : notFound()
  return {
    row,
    of,
    name: who.name,
    standards: [...new Set([...ethicsStandardsInForce(clock.today()).standards, row?.standard ?? []].flat())],
  }
}

export function conductBreachRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, conductBreachList)
  router.get(conductBreachPath(':id'), async (ctx) => {
    const row = orNotFound(await conductBreaches.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
    ctx.status = 303
    ctx.redirect(`${officialPath(row.officialId)}#misconduct`)
  })
  const form = formGroup<Awaited<ReturnType<typeof loadBreachContext>>>(router, deps, {
    messages: 'misconduct',
    above: ({name, of}) => [{label: name, href: officialPath(of.officialId)}],
  })
  for (const path of [`${conductBreachesPath}/of/:official`, `${conductBreachPath(':id')}/edit`])
    form('breach', {
      path,
      load: (ctx) => loadBreachContext(ctx, deps),
      page: ({name, row}, t) => ({
        title: t('misconduct.one'),
        lead: t('misconduct.lead', {name}),
        verb: t('dutyItem.save'),
        ...(row && {version: row.version}),
      }),
      fields: breachFields(deps),
      adapt: ({row, standards}) => ({standard: standardField(standards), ...(!row && {reason: null})}),
      async widgets({of, name}, _, {state}) {
        const typing = {...deps, actor: state.caller.actor}
        return {
          orderedBy: await signerWidget(
            typing,
            buildConductMeasureSigningPolicy(typing, {...of, name}),
            state.body.orderedOn,
          ),
        }
      },
      values: ({row}) => row ?? {},
      async run(tx, {row, of, name}, {reason, ...input}, {version}) {
        const id = row?.id ?? (await conductBreaches.add(tx, 'edit', {...input, ...of}))
        if (input.orderedBy !== row?.orderedBy || input.orderedOn !== row.orderedOn)
          await recordMisconductMeasureSigner(tx, deps, {...of, name}, {...input, id})
        if (!row) return id
        const locked = await conductBreaches.lockForUpdate(tx, row.id, 'edit', version)
        return conductBreaches.change(tx, locked, {
          ...input,
          reason,
          retractedOn: reason && (locked.retractedOn ?? tx.today),
        })
      },
      redirect: () => conductBreachesPath,
      flash: 'dutyItem.said',
    })
}
