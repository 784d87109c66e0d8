import type {Pictures} from '../picture.ts'

export const pictures: Pictures = {
  schedule: {as: 'chief-auditor', path: '/audit/schedule', mark: '.page-actions'},
}
