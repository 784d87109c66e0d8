import {once} from './once.ts'

/**
 * A function whose module is loaded when it is first called, so that it delays no start and takes no memory until then.
 */
export function later<Given extends unknown[], Answer>(read: () => Promise<(...given: Given) => Promise<Answer>>) {
  const loaded = once(read)
  return async (...given: Given): Promise<Answer> => (await loaded())(...given)
}
