import type {ListQuery} from './list.ts'

/** Builds `readPage` and `readAll` of a list whose query skips rows, because its order has no key to continue from. */
export const pageByOffset = <Row>(read: (offset: number, limit: number) => Promise<Row[]>) => ({
  async readPage({from = ''}: ListQuery, limit: number) {
    const offset = /^\d{1,7}$/.test(from) ? Number(from) : 0
    const rows = await read(offset, limit + 1)
    return {rows: rows.slice(0, limit), next: rows.length > limit ? {from: offset + limit} : null}
  },
  readAll: () => read(0, Number.MAX_SAFE_INTEGER),
})
