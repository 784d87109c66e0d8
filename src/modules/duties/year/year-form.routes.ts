import {z} from 'zod'
import {can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {fiscalYearOf} from '#thai'
import {type Ctx, correctionReason, field, queryOf, type Routes, type ShownForm, translatorFor} from '#web'
import {ticked} from '#web/fields'
import {itemsOf, provinceFor} from '../duty.store.ts'
import {type DutyKind, dutiesPath, dutyKinds, dutyPath, dutySubject} from '../duty.ts'
import {dutyForms, reasonFields} from '../forms.ts'
import {assignItems} from '../item/item.actions.ts'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {standingOfYear} from '../item/standing.store.ts'
import {isOrphan} from '../item/standing.ts'
import {describeChanges} from '../list/list.page.ts'
import {differences, type List, listFor} from '../list/list.ts'
import {type OpenedYear, openedYear} from './opened.ts'
import {closeDuty, dutyWithdrawal, hindrancesOf, openDuty, reopenDuty, takeOverList} from './year.actions.ts'

const formLabels = (name: string, t: Translate) => ({
  title: t(`duty.way.${name}`),
  lead: t(`duty.lead.${name}`),
  verb: t(`duty.way.${name}`),
})

/** Puts notes above a form, unless that was refused. */
async function withNotes({page, state}: ShownForm, notes: readonly string[]) {
  const model = await page()
  const notice = {tone: 'attention', title: null, text: null, items: notes.map((text) => ({text, href: null}))}
  return {...model, refused: model.refused ?? (notes.length > 0 && state.problems.length === 0 ? notice : null)}
}

export function yearFormRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'duty')
  const thisYear = () => fiscalYearOf(deps.clock.today())
  const openingFields = (kinds: readonly DutyKind[]) => ({
    kind: field.radios(kinds, 'duty.kind'),
    fiscalYear: field.integer(2560, thisYear() + 1),
    copy: field.checkbox({label: 'duty.copy', help: 'duty.copyHelp', optional: true}),
  })
  form('new', {
    path: dutyPath('new'),
    load: (ctx) => editableKinds(ctx, deps),
    page: (_, t) => formLabels('new', t),
    fields: openingFields(dutyKinds),
    adapt: ({kinds}) => openingFields(kinds),
    values: ({kinds}, ctx) => ({
      kind: queryOf(ctx).kind ?? kinds[0],
      fiscalYear: queryOf(ctx).year ?? thisYear(),
      copy: true,
    }),
    run: (tx, {unitId}, input) => openDuty(tx, deps, {...input, unitId}),
    redirect: dutyPath,
    flash: 'duty.said.opened',
    created: true,
  })
  const ofYear = (name: string) => ({
    path: `${dutyPath(':id')}/${name}`,
    load: (ctx: Ctx) => openedYear(ctx, deps, 'edit'),
    page: (_: unknown, t: Translate) => formLabels(name, t),
  })
  const itemsToAssign = async ({duty}: OpenedYear) =>
    (await standingOfYear(deps.db, duty.id)).filter(({state}) => state !== 'dropped')
  form('owners', {
    ...ofYear('owners'),
    fields: {
      ownerId: field.reference({label: 'dutyItem.field.owner'}),
      dueOn: field.plannedDay({label: 'dutyItem.field.dueOn', help: 'duty.keepsDays', optional: true}),
      items: field.custom({kind: 'checkboxes', label: 'duty.items'}, ticked()),
    },
    widgets: async (year) => ({
      ownerId: {options: ownerOptions(await possibleOwners(deps.db, year.duty.unitId, deps.clock.today()))},
      items: {
        options: (await itemsToAssign(year)).map(({id, code, title, owner}) => ({
          value: id,
          label: `${code} ${title}`,
          ...(owner && {help: owner}),
        })),
      },
    }),
    async values(year) {
      const items = await itemsToAssign(year)
      return {items: items.every(isOrphan) ? [] : items.filter(isOrphan).map(({id}) => id)}
    },
    run: (tx, {duty}, {items, ownerId, dueOn}) => assignItems(tx, duty.id, items, ownerId, dueOn),
    flash: 'duty.said.assigned',
  })
  form('list', {
    ...ofYear('list'),
    fields: {seen: field.hidden(z.unknown().transform(String))},
    async model(year, shown) {
      const list = listFor(deps, year.duty.kind, year.duty.fiscalYear)
      // a refused form shows the list as it is now, so it must not carry the mark that was sent
      const hidden = [{name: 'seen', value: list.head.listHash}]
      return {...(await withNotes(shown, await listChanges(year, list))), hidden}
    },
    run: (tx, {duty}, {seen}) => takeOverList(tx, deps, duty.id, seen),
    flash: 'duty.said.relisted',
  })
  form('closing', {
    ...ofYear('closing'),
    version: ({duty}) => duty.version,
    async model({duty, t}, shown) {
      const hindrances = await hindrancesOf(deps, deps.db, duty)
      return withNotes(
        shown,
        hindrances.map(({key, values}) => t(key, values)),
      )
    },
    run: (tx, {duty}, _, {version}) => closeDuty(tx, deps, duty.id, version),
    flash: 'duty.said.closed',
  })
  form('removal', {
    ...ofYear('removal'),
    fields: {reason: correctionReason},
    version: ({duty}) => duty.version,
    run: (tx, {duty}, input, {version}) => dutyWithdrawal.run(tx, deps, {id: duty.id, version}, input),
    redirect: () => dutiesPath,
  })
  form('reopening', {
    ...ofYear('reopening'),
    fields: reasonFields(),
    version: ({duty}) => duty.version,
    run: (tx, {duty}, {reason}, {version}) => reopenDuty(tx, duty.id, version, reason),
    flash: 'duty.said.reopened',
  })
}

async function editableKinds(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  const unitId = (await provinceFor(db, ability)) ?? ''
  const kinds = dutyKinds.filter((kind) => can(ability, 'edit', dutySubject, {unitId, kind}))
  if (kinds.length === 0) throw notFound()
  return {unitId, kinds, above: [{label: translatorFor(ctx)('duty.many'), href: dutiesPath}]}
}

async function listChanges(year: OpenedYear, list: List): Promise<string[]> {
  const {deps, duty, t} = year
  const changes = await describeChanges(year, differences(await itemsOf(deps.db, duty.id), list.items))
  if (list.head.more !== duty.more) changes.push(t('duty.change.more'))
  return changes.length > 0 ? changes : [t('duty.change.none')]
}
