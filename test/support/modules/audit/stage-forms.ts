import type {FormModel} from '#web'
import {sampleFileBytes} from '../../services/files.ts'
import type {TestPersonWithClient} from './audit-office.ts'
import {readPageJson} from './audit-plans.ts'

export type Typed = Record<string, string | string[]>

/** Opens a form, and returns its current values with functions that submit those values plus overrides. */
export async function open(who: TestPersonWithClient, path: string) {
  const {form, action}: {form: FormModel; action: string} = await readPageJson(who, path)
  const values = form.list.map(({name, kind, value, options}) => [
    name,
    kind === 'checkboxes' ? options.filter(({selected}) => selected).map((each) => each.value) : value,
  ])
  const shown: Typed = {...Object.fromEntries(values), version: String(form.version)}
  return {
    shown,
    /** Gives each named field the same value in every repeated row. */
    fillRows: (typed: Typed): Typed =>
      Object.fromEntries(
        Object.entries(typed).flatMap(([key, value]) =>
          Object.keys(shown)
            .filter((name) => name.startsWith(`${key}-`))
            .map((name) => [name, value]),
        ),
      ),
    post: (typed: Typed = {}) => who.client.post(action, {...shown, ...typed}),
    upload: (typed: Typed, field: string) =>
      who.client.upload(action, {...shown, ...typed}, {field, name: 'ก.pdf', bytes: sampleFileBytes.pdf}),
  }
}

export const wrongFields = ({text}: {text: string}) =>
  [...text.matchAll(/<li><a href="#f-([a-zA-Z]+)/g)].map(([, name]) => name)
