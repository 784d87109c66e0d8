import {z} from 'zod'
import type {Deps} from '#core'
import {pluckIds} from '#lib'
import {type Ctx, field, type Routes} from '#web'
import {
  buildTitleAndButtonLabels,
  createMatterFormGroup,
  hasFormFieldParseFailure,
  idCheckboxesField,
  matterActionDateField,
  matterSubpath,
  reasonField,
} from '../desk/matter-form.ts'
import {createMatterSummariser} from '../list/list.page.ts'
import {listMattersByBlindIndex} from '../list/list.store.ts'
import {findSimilarMatters} from '../list/similar.ts'
import {loadPetitioner} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {validateMatterActionDate} from '../report/timeline.store.ts'
import {isMatterJoinable, joinMatters, maxJoinedMatters, separateMatter} from './joining.actions.ts'

export function matterJoiningRoutes(router: Routes, deps: Deps): void {
  const form = createMatterFormGroup(router, deps, 'desk')
  form('desk.joining', {
    path: matterSubpath(':id', 'joining'),
    fields: {
      ids: idCheckboxesField('desk.field.offered'),
      numbers: field.custom(
        {kind: 'text', help: true},
        z.unknown().transform((typed) => String(typed ?? '')),
      ),
      joinedOn: matterActionDateField('matter.field.joinedOn'),
    },
    async widgets(matter, t, ctx) {
      const options = (await listJoinCandidates(ctx, deps, matter)).map(({id, label, note, isHis}) => ({
        value: id,
        label,
        help: isHis ? `${t('desk.joining.his')} · ${note}` : note,
      }))
      return options.length > 0 ? {ids: {options}, numbers: {optional: true}} : {ids: null}
    },
    values: async (matter, ctx) => ({
      ids: pluckIds((await listJoinCandidates(ctx, deps, matter)).filter(({isHis, isSimilar}) => isHis && isSimilar)),
    }),
    page: (_, t) => buildTitleAndButtonLabels('desk.joining.title', t),
    run: (tx, matter, input) => joinMatters(tx, deps.keys, matter, input),
    flash: 'desk.said.joined',
  })
  form('desk.parting', {
    path: matterSubpath(':id', 'parting'),
    fields: {reason: reasonField, partedOn: matterActionDateField('matter.field.partedOn')},
    check: (input, matter) =>
      hasFormFieldParseFailure(input)
        ? validateMatterActionDate({db: deps.db, today: deps.clock.today()}, matter, 'partedOn', input.partedOn)
        : [],
    page: (_, t) => buildTitleAndButtonLabels('desk.parting.title', t),
    run: (tx, {id}, {reason, partedOn}) => separateMatter(tx, id, reason, partedOn ?? tx.today),
    flash: 'desk.said.parted',
  })
}

/** Lists the matters to suggest for joining: those from the same petitioner, and similar matters. */
async function listJoinCandidates({state: {caller, lang}}: Ctx, {db}: Deps, matter: MatterTable) {
  const samePetitioner =
    matter.petitionerKind === 'secret'
      ? []
      : await listMattersByBlindIndex(db, caller.ability, await loadPetitioner(db, matter.id), maxJoinedMatters)
  const similar = await findSimilarMatters(db, caller.ability, matter, maxJoinedMatters)
  const samePetitionerIds = new Set(pluckIds(samePetitioner))
  const similarIds = new Set(pluckIds(similar))
  return [...new Map([...samePetitioner, ...similar].map((row) => [row.id, row])).values()]
    .filter((row) => row.id !== matter.id && isMatterJoinable(row))
    .slice(0, maxJoinedMatters)
    .map((row) => ({
      ...createMatterSummariser(lang)(row),
      isHis: samePetitionerIds.has(row.id),
      isSimilar: similarIds.has(row.id),
    }))
}
