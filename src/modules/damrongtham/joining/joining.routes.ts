import {z} from 'zod'
import type {Deps} from '#core'
import {idsOf} from '#lib'
import {type Ctx, field, type Routes} from '#web'
import {actDayField, below, hasWrongField, matterForms, reasonField, tickedIds, titled} from '../desk/matter-form.ts'
import {similarTo} from '../list/alike.ts'
import {briefly} from '../list/list.page.ts'
import {ofPerson} from '../list/list.store.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {validateActDay} from '../report/standing.store.ts'
import {joinMatters, mayBeJoined, mostJoined, partMatter} from './joining.actions.ts'

export function joiningRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'desk')
  form('desk.joining', {
    path: below(':id', 'joining'),
    fields: {
      ids: tickedIds('desk.field.offered'),
      numbers: field.custom(
        {kind: 'text', help: true},
        z.unknown().transform((typed) => String(typed ?? '')),
      ),
      joinedOn: actDayField('matter.field.joinedOn'),
    },
    async widgets(matter, t, ctx) {
      const options = (await candidatesFor(ctx, deps, matter)).map(({id, label, note, isHis}) => ({
        value: id,
        label,
        help: isHis ? `${t('desk.joining.his')} · ${note}` : note,
      }))
      return options.length > 0 ? {ids: {options}, numbers: {optional: true}} : {ids: null}
    },
    values: async (matter, ctx) => ({
      ids: idsOf((await candidatesFor(ctx, deps, matter)).filter(({isHis, isSimilar}) => isHis && isSimilar)),
    }),
    page: (_, t) => titled('desk.joining.title', t),
    run: joinMatters,
    flash: 'desk.said.joined',
  })
  form('desk.parting', {
    path: below(':id', 'parting'),
    fields: {reason: reasonField, partedOn: actDayField('matter.field.partedOn')},
    check: (input, matter) =>
      hasWrongField(input)
        ? validateActDay({db: deps.db, today: deps.clock.today()}, matter, 'partedOn', input.partedOn)
        : [],
    page: (_, t) => titled('desk.parting.title', t),
    run: (tx, {id}, {reason, partedOn}) => partMatter(tx, id, reason, partedOn ?? tx.today),
    flash: 'desk.said.parted',
  })
}

/** Lists the matters to suggest for joining: those from the same petitioner, and similar matters. */
async function candidatesFor({state: {caller, lang}}: Ctx, {db}: Deps, matter: MatterTable) {
  const his =
    matter.petitionerKind === 'secret'
      ? []
      : await ofPerson(db, caller.ability, await petitionerOf(db, matter.id), mostJoined)
  const similar = await similarTo(db, caller.ability, matter, mostJoined)
  const hisIds = new Set(idsOf(his))
  const similarIds = new Set(idsOf(similar))
  return [...new Map([...his, ...similar].map((row) => [row.id, row])).values()]
    .filter((row) => row.id !== matter.id && mayBeJoined(row))
    .slice(0, mostJoined)
    .map((row) => ({...briefly(lang)(row), isHis: hisIds.has(row.id), isSimilar: similarIds.has(row.id)}))
}
