export const forecastJob = 'compliance.forecast'

/** How many days ahead the forecast looks by default. */
export const defaultForecastDays = 90

export const maxForecastDays = 366
