import {once} from '#lib'
import {cleanText} from './clean-text.ts'

const collator = once(() => new Intl.Collator('th'))

/** Compares two texts as a Thai dictionary orders them, for `sort`. */
export const inThaiOrder = (a: string, b: string): number => collator().compare(cleanText(a), cleanText(b))
