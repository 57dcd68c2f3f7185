/** Also `${NAME:-default}` of shells, and `${{ secrets.NAME }}` of CI systems. */
const variable = /\$\{(?:\{ ?)?[A-Za-z_][^{}]*\}/;

/** Whether a text has a `${NAME}`, which its author expected some program to replace. */
export const hasUnexpandedVariable = (text: string): boolean => variable.test(text);

const bareVariable = /^(?:(?:Bearer|bearer|BEARER) +)?\$(?:[A-Z_][A-Z\d_]*|\([A-Z_][A-Z\d_]*\))$/;

/**
 * Whether a secret is only a `$NAME` or a `$(NAME)`, alone or after `Bearer`. A real secret can look like that too, so
 * refuse it only where it would be newly stored.
 */
export const isBareVariable = (secret: string): boolean => bareVariable.test(secret.trim());
