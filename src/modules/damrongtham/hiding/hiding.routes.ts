import type {Deps} from '#core'
import {fileName} from '#services/files'
import {longestPhrases} from '#thai'
import {field, type Routes} from '#web'
import {below, hasWrongField, matterForms, reasonField, tickedIds, titled} from '../desk/matter-form.ts'
import {openMatter} from '../matter/opened.ts'
import {filesIn, hideInMatter, hidingProblems} from './hiding.actions.ts'

export function hidingRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'desk')
  form('desk.hiding', {
    path: below(':id', 'hiding'),
    load: (ctx) => openMatter(ctx, deps, 'settle'),
    fields: {
      phrases: field.textarea(longestPhrases, {help: true, optional: true}),
      fileIds: tickedIds('desk.field.fileIds'),
      reason: reasonField,
    },
    async widgets({id}) {
      const options = (await filesIn(deps.db, id)).map((file) => ({value: file.id, label: fileName(deps, file)}))
      return options.length > 0 ? {fileIds: {options}} : {phrases: {optional: false}, fileIds: null}
    },
    page: (_, t) => ({...titled('desk.hiding.title', t), grave: true}),
    check: (input, {id}, {state}) =>
      hasWrongField(input) ? hidingProblems(deps.db, state.caller.ability, id, input) : [],
    run: (tx, {id}, input) => hideInMatter(tx, id, input),
    flash: 'desk.said.hidden',
  })
}
