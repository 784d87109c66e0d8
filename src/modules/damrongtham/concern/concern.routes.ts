import type {Deps, Translate} from '#core'
import {type Ctx, type Routes, redirectAfterChange} from '#web'
import {createMatterFormGroup, hasFormFieldParseFailure, prefixIntroWithMatterTitle} from '../desk/matter-form.ts'
import {matters} from '../matter/matter.store.ts'
import {isMatterOpen, matterPath, mattersPath} from '../matter/matter.ts'
import type {MatterSection} from '../matter/section.ts'
import {correctPeopleBarredFromMatter, isConfirmedAccessExclusion, parseAccessBarCorrection} from './concern.actions.ts'
import {accessBarCorrectionFields, loadAgencyHeadField, prefillPeopleConcernedForm} from './concern.form.ts'
import {listMatterAccessExclusions} from './concern.store.ts'
import {isSameAccessBar, type MatterAccessBarTable, matterAccessBarsPath} from './concern.ts'

export function matterAccessBarRoutes(router: Routes, deps: Deps): void {
  const form = createMatterFormGroup(router, deps, 'concern')
  form('concern', {
    path: matterAccessBarsPath(':id'),
    fields: accessBarCorrectionFields,
    adapt: ({unitId}) => loadAgencyHeadField(deps, unitId),
    async widgets({id}, t) {
      const items = buildAccessBarListItems(
        (await listMatterAccessExclusions(deps.db, id)).filter(isConfirmedAccessExclusion),
        t,
      )
      const options = items.map(({id, label}) => ({value: id, label}))
      return options.length > 0
        ? {named: {optional: true}, lifted: {help: true, options}}
        : {lifted: null, reason: null}
    },
    values: async ({id}) => prefillPeopleConcernedForm(await listMatterAccessExclusions(deps.db, id)),
    version: ({version}) => version,
    page: prefixIntroWithMatterTitle('concern'),
    check: async (input, matter) =>
      hasFormFieldParseFailure(input)
        ? (await parseAccessBarCorrection(deps.db, deps.clock.today(), matter, input)).problems
        : [],
    run: (tx, {id}, input, {version}) => correctPeopleBarredFromMatter(tx, id, input, version),
    respond: (_, {id}, ctx) => redirectAfterAccessBarChange(ctx, deps, matterPath(id), 'concern.said'),
  })
}

/** Redirects to `location`, or to the list of matters if the user has just barred themselves from the matter. */
export async function redirectAfterAccessBarChange(ctx: Ctx, deps: Deps, location: string, key: string): Promise<void> {
  const ability = await deps.abilityOf(ctx.state.caller.actor)
  const isStillVisible = await matters.one(deps.db, ability, String(ctx.params.id))
  await (isStillVisible
    ? redirectAfterChange(ctx, location, {key})
    : redirectAfterChange(ctx, mattersPath, {key: 'concern.shutOut'}))
}

/**
 * Lists the people who are barred from seeing a matter, for display. Duplicates are removed, because several merged
 * matters may each bar the same person.
 */
export const buildAccessBarListItems = (bars: readonly MatterAccessBarTable[], t: Translate) =>
  bars
    .filter((bar) => bars.find((other) => isSameAccessBar(other, bar)) === bar)
    .map(({id, post, accountId, name, why}) => ({
      id,
      label: post && accountId ? `${name} (${t(`role.${post}`)})` : name,
      note: t(`concern.why.${why}`),
    }))

export const matterAccessBarsSection: MatterSection = async ({deps, matter, may, t}) => {
  const bars = await listMatterAccessExclusions(deps.db, matter.id)
  const isUnasked = matter.concernAskedOn === null && !bars.some(({why}) => why === 'named')
  const notes = [
    ...(isUnasked ? ['unasked'] : bars.length === 0 ? ['none'] : []),
    ...(matter.centreOnly === 1 ? ['centreOnly'] : []),
  ]
  const model = {notes: notes.map((name) => t(`concern.note.${name}`)), bars: buildAccessBarListItems(bars, t)}
  // If the text mentions a role holder, the suggested next step is to state whom the matter concerns. A new matter does
  // not need this suggestion, because its triage form asks the same question.
  const next = isMatterOpen(matter) && matter.state !== 'new' && bars.some(({why}) => why === 'mentioned')
  return {
    aside: {view: 'damrongtham/concern/_panel', model},
    ways: may.keep ? [{name: 'concern', label: t('concern.title'), href: matterAccessBarsPath(matter.id), next}] : [],
  }
}
