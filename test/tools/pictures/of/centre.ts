import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

const formOf = (state: 'new' | 'ours', form: string) =>
  createFirstRecordPathResolver(`/damrongtham/matters/:id/${form}`, ({db}) =>
    db.selectFrom('matter').select('id').where('state', '=', state).orderBy('id'),
  )

export const pictures: ScreenshotSpecsByName = {
  register: {as: 'centre-officer', path: '/damrongtham/matters/new'},
  triage: {as: 'centre-officer', path: formOf('new', 'sorting')},
  refer: {as: 'centre-officer', path: formOf('ours', 'links/new')},
  answer: {
    as: 'centre-officer',
    path: createFirstRecordPathResolver('/damrongtham/links/:id', ({db}) =>
      db.selectFrom('link').select('id').where('state', '=', 'answered'),
    ),
    mark: '#next',
  },
  notify: {as: 'centre-officer', path: formOf('ours', 'telling')},
  report: {as: 'centre-head', path: '/damrongtham/reports?month=2026-12', mark: 'a[href*="/sending"]'},
}
