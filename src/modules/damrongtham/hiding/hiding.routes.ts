import type {Deps} from '#core'
import {fileName} from '#services/files'
import {longestPhrases} from '#thai'
import {type Ctx, type FieldDefinition, type FormState, formRoute, type Routes} from '#web'
import {below, reasonField, showMatterForm} from '../desk/matter-form.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {filesIn, hideInMatter} from './hiding.actions.ts'

export function hidingRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: below(':id', 'hiding'),
    show: (ctx, formState) => showHiding(ctx, deps, formState),
    submit: (ctx) => changeMatter(ctx, deps, 'desk.said.hidden', (tx, id) => hideInMatter(tx, id, ctx.state.body)),
  })
}

const phrases: FieldDefinition = {
  name: 'phrases',
  kind: 'textarea',
  label: 'desk.field.phrases',
  help: 'desk.help.phrases',
  max: longestPhrases,
}

async function showHiding(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'settle')
  const options = (await filesIn(deps.db, matter.id)).map((file) => ({value: file.id, label: fileName(deps, file)}))
  const files = {name: 'fileIds', kind: 'checkboxes', label: 'desk.field.fileIds', optional: true, options} as const
  const fields = options.length > 0 ? [{...phrases, optional: true}, files] : [phrases]
  showMatterForm(ctx, deps, matter, formState, {name: 'hiding', fields: [...fields, reasonField], grave: true})
}
