import type {DefinePages} from '../platform/slice.ts'

export const routes: DefinePages = (_router, _parts) => {}
