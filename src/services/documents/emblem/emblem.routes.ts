import {can, type Deps} from '#core'
import {forbidden} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, formGroup, type Routes} from '#web'
import {emblemPath} from '../paths.ts'
import {changeEmblem, emblemKinds, maxEmblemKilobytes} from './emblem.actions.ts'
import {currentEmblemId, loadEmblemDataUrl} from './emblem.store.ts'

export function emblemRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{emblemId: string | null}>(router, deps, {
    messages: 'emblem',
    async load({state}) {
      if (!can(state.caller.ability, 'change', 'Setting', {})) throw forbidden()
      return {emblemId: await currentEmblemId(deps.db)}
    },
    above: (_, t) => [{label: t('setting.title'), href: '/settings'}],
  })
  form('change', {
    path: emblemPath,
    fields: {
      picture: field.file({
        accept: buildAcceptAttribute(emblemKinds),
        optional: true,
        limits: {mb: maxEmblemKilobytes / 1000},
      }),
      keepGap: field.checkbox(),
    },
    widgets: ({emblemId}) => (emblemId ? {} : {keepGap: null}),
    lead: () => ({maxKilobytes: maxEmblemKilobytes}),
    view: 'documents/emblem',
    model: async ({emblemId}, shown) => ({
      ...(await shown.page()),
      emblem: emblemId && (await loadEmblemDataUrl(deps, emblemId)),
    }),
    check: ({picture, keepGap}) =>
      Boolean(picture) === Boolean(keepGap)
        ? [{field: 'picture', message: {key: picture ? 'emblem.problem.both' : 'form.required'}}]
        : [],
    run: (tx, _, {picture}) => changeEmblem(tx, picture),
    redirect: () => emblemPath,
  })
}
