# bash-completion loads this file the first time that you complete a tomada command.
eval "$(tomada completion bash)"
