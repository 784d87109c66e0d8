import type {Deps} from '#core'
import {readFileName} from '#services/files'
import {maxRedactionPhrasesLength} from '#thai'
import {field, type Routes} from '#web'
import {
  buildTitleAndButtonLabels,
  createMatterFormGroup,
  hasFormFieldParseFailure,
  idCheckboxesField,
  matterSubpath,
  reasonField,
} from '../desk/matter-form.ts'
import {requireMatter} from '../matter/load.ts'
import {listMatterFiles, redactMatter, validateMatterRedaction} from './redaction.actions.ts'

export function matterRedactionRoutes(router: Routes, deps: Deps): void {
  const form = createMatterFormGroup(router, deps, 'desk')
  form('desk.hiding', {
    path: matterSubpath(':id', 'hiding'),
    load: (ctx) => requireMatter(ctx, deps, 'settle'),
    fields: {
      phrases: field.textarea(maxRedactionPhrasesLength, {help: true, optional: true}),
      fileIds: idCheckboxesField('desk.field.fileIds'),
      reason: reasonField,
    },
    async widgets({id}) {
      const options = (await listMatterFiles(deps.db, id)).map((file) => ({
        value: file.id,
        label: readFileName(deps, file),
      }))
      return options.length > 0 ? {fileIds: {options}} : {phrases: {optional: false}, fileIds: null}
    },
    page: (_, t) => ({...buildTitleAndButtonLabels('desk.hiding.title', t), grave: true}),
    check: (input, {id}, {state}) =>
      hasFormFieldParseFailure(input) ? validateMatterRedaction(deps.db, state.caller.ability, id, input) : [],
    run: (tx, {id}, input) => redactMatter(tx, id, input),
    flash: 'desk.said.hidden',
  })
}
