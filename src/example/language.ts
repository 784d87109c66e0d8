// Selects the language of the example data. The same seeding code serves both languages, and reads its texts from a
// Thai or an English catalogue.
import type {Lang} from '#thai'

/**
 * The language of the example data. It comes from the environment, because the seeding modules read their texts at
 * import time.
 */
export const exampleLang: Lang = process.env.MUKDA_EXAMPLE_LANG === 'en' ? 'en' : 'th'

/** Returns the catalogue in the language of the example. The English one must have the shape of the Thai one. */
export const chooseDemoTextsByLanguage = <Texts>(thai: Texts, english: NoInfer<Texts>): Texts =>
  exampleLang === 'en' ? english : thai
